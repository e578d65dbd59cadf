import { isRecord } from '../engine/errors.ts'
import { msToMicros, microsToMs, type NodeState, type StepInfo } from '../engine/protocol.ts'
import type { ReadabilityReducer, RunState, ServerData } from '../engine/program-readability.ts'
import type { OperationRecord } from '../engine/world.ts'
import { declaredAs, fieldOf, LEADER_ROLES, placeOf, textOf, type Server } from './definitions.ts'
import { legible } from './error-messages.ts'
import type { Declared, Top } from './guest-output.ts'
import { copiesIn, requestsIn } from './view.ts'

/** An entry of a declared field that contains no request. It may be a no-op, or a write in an unknown form. */
interface OtherEntry {
  /** The key and content of the entry, as `wordsOf` returns them. */
  readonly words: string
  readonly description: string
}

/** Observations of all servers up to one moment. Each string describes the first occurrence. */
interface Seen {
  /** The ids of the writes that a server has stored, and of those that a server has counted as committed. */
  readonly stored: ReadonlySet<string>
  readonly committed: ReadonlySet<string>
  readonly otherEntries: readonly OtherEntry[]
  /** The declared fields, logs and commit counts, that have had a value. */
  readonly fields: readonly string[]
  readonly badLog?: string
  readonly badCount?: string
  readonly hasRole?: true
  readonly hasLeader?: true
  readonly misspelledRole?: string
  readonly unknownRole?: string
  readonly badTerm?: string
}

const MAX_OTHER_ENTRIES = 200
/** A program may update its commit count this long after it acknowledges a write. */
const COMMIT_LAG_MS = 500
const WRITE_OPS = ['write', 'append', 'cas', 'add', 'broadcast']
const NON_LEADER_ROLE = /follower|candidate|backup|replica|secondary|learner/i

const needs = {
  writes:
    'This check needs the stored requests: name their field in holds(), and store each request with its id, as in { ...request, term } or { term, command: request }.',
  log: 'This check needs one list in holds(), with the id, key and value of each write in it.',
  commits: `This check needs one log that is a list, and the number of its committed entries, as in holds('log', 'commitIndex'). The number must include a write within ${COMMIT_LAG_MS} ms of its acknowledgement.`,
  roles: "This check needs state.role to be exactly 'leader' on a leader.",
  terms: 'This check needs the term of each leader as a number in disk.term or state.term.',
}

function describeType(value: unknown): string {
  if (value === undefined) return 'missing'
  // NaN and Infinity leave the sandbox as null.
  if (value === null) return 'null or NaN'
  if (Array.isArray(value)) return 'a list'
  if (!isRecord(value)) return `a ${typeof value}`
  const names = Object.keys(value)
  return names.length === 0 ? 'an empty object' : `an object { ${legible(names.join(', '), 60)} }`
}

function pathOf({ disk, state }: Server, name: string): string {
  if (disk?.[name] !== undefined) return `disk.${name}`
  return state?.[name] === undefined ? `“${name}”` : `state.${name}`
}

const describe = ({ node, at }: StepInfo, path: string, what: string): string =>
  `On ${node} at ${microsToMs(at)} ms, ${path} is ${what}`

/** The words of a value with a space before and after each, so that `includes` matches whole words only. */
const wordsOf = (value: unknown): string =>
  ` ${textOf(value)
    .match(/[\p{L}\d@.]+/gu)
    ?.join(' ')} `

function withAll(set: ReadonlySet<string>, ids: readonly string[]): ReadonlySet<string> {
  return ids.every((id) => set.has(id)) ? set : new Set([...set, ...ids])
}

function observeRole(seen: Seen, event: StepInfo, server: Server): Seen {
  const role = server.state?.['role']
  if (role === undefined) return seen
  const withRole = seen.hasRole ? seen : { ...seen, hasRole: true as const }
  if (placeOf(server) === 'leader') {
    const term = fieldOf(server, 'term')
    if (typeof term === 'number') return seen.hasLeader ? withRole : { ...withRole, hasLeader: true }
    const badTerm = describe(event, `the leader’s ${pathOf(server, 'term')}`, describeType(term))
    return { badTerm, ...withRole, hasLeader: true }
  }
  const isText = typeof role === 'string'
  const isMisspelled = isText && LEADER_ROLES.includes(role.trim().toLowerCase())
  if (isText && NON_LEADER_ROLE.test(role)) return withRole
  const problem = isMisspelled ? 'misspelledRole' : 'unknownRole'
  if (seen[problem] !== undefined) return withRole
  const what = isText ? `'${legible(role, 20)}'` : describeType(role)
  return { ...withRole, [problem]: describe(event, 'state.role', what) }
}

function withOtherEntries(known: readonly OtherEntry[], event: StepInfo, path: string, field: unknown) {
  const isCollection = typeof field === 'object' && field !== null
  const entries: readonly (readonly [string, unknown])[] = isCollection ? Object.entries(field) : [['', field]]
  const all = [...known]
  for (const [name, entry] of entries) {
    if (all.length >= MAX_OTHER_ENTRIES) break
    if (entry === null || entry === undefined || requestsIn(entry).length > 0) continue
    const words = wordsOf(Array.isArray(field) ? entry : [name, entry])
    if (all.some((each) => each.words === words)) continue
    const place = isCollection ? `${path}[${legible(name, 20)}]` : path
    all.push({ words, description: describe(event, place, describeType(entry)) })
  }
  return all
}

function observeField(seen: Seen, event: StepInfo, before: Server, after: Server, held: Declared, top: Top) {
  const { name, sure: countName } = held
  const countOf = (server: Pick<Server, 'state' | 'disk'>) =>
    countName === undefined ? undefined : fieldOf(server, countName)
  const [field, count] = [fieldOf(after, name), countOf(after)]
  const isSameField = field === fieldOf(before, name)
  if (isSameField && count === countOf(before)) return seen
  const copies = copiesIn(after, [held]).flat()
  const idsOf = (some: typeof copies) => some.flatMap(({ op }) => op ?? [])
  const fields = [name, countName].filter((each) => each !== undefined)
  // A count may be unset at first, but it must not become anything other than a number.
  const isCountBad = typeof count !== 'number' && (count ?? countOf(top) ?? countOf(before) ?? null) !== null
  const isLogBad = countName !== undefined && copies.length > 0 && !Array.isArray(field)
  const path = pathOf(after, name)
  return {
    ...(isCountBad && { badCount: describe(event, pathOf(after, countName ?? ''), describeType(count)) }),
    ...(isLogBad && { badLog: describe(event, path, 'an object, not a list') }),
    ...seen,
    stored: withAll(seen.stored, idsOf(copies)),
    committed: withAll(seen.committed, idsOf(copies.filter(({ state: fate }) => fate === 'committed'))),
    otherEntries: isSameField ? seen.otherEntries : withOtherEntries(seen.otherEntries, event, path, field),
    fields: [...new Set([...seen.fields, ...fields.filter((each) => fieldOf(after, each) !== undefined)])],
  }
}

const isWrite = ({ op }: OperationRecord): boolean => WRITE_OPS.includes(op.op)

/** A compare-and-set that returns false has written nothing. */
const acknowledgedIn = ({ operations }: RunState): readonly OperationRecord[] =>
  operations.filter((record) => isWrite(record) && record.outcome === 'ok' && record.value !== false)

const describeWrite = ({ client, op, returnedAt = 0 }: OperationRecord): string =>
  `${client}'s ${op.op}, acknowledged at ${microsToMs(returnedAt)} ms,`

/** Whether the entry contains the id of the write, or its key and value. A number alone could be a term or an index. */
function mentions({ words }: OtherEntry, { op: { id, key, value } }: OperationRecord): boolean {
  if (words.includes(wordsOf(id))) return true
  if (words.includes(' read ') || (key === undefined && typeof value !== 'string')) return false
  return [key, value].every((part) => part === undefined || words.includes(wordsOf(part)))
}

const noSuchField = (name: string): string => `Neither disk nor state has a value in the field “${name}”`

function findUnreadableWrites(seen: Seen, run: RunState, held: readonly Declared[], needsAll: boolean) {
  if (held.length === 0) return 'The program does not call holds()'
  const writes = seen.otherEntries.length > 0 ? run.operations.filter(isWrite) : []
  const disguised = seen.otherEntries.find((entry) => writes.some((write) => mentions(entry, write)))
  if (disguised) return `${disguised.description}, which is not a request with its id`
  const unseen = acknowledgedIn(run).find(({ op }) => !seen.stored.has(op.id))
  if (!unseen) return undefined
  const missing = held.find(({ name }) => !seen.fields.includes(name))
  if (missing) return noSuchField(missing.name)
  const other = seen.otherEntries.at(-1)
  // If every entry is readable, the write was really never stored, and a checker of durability can say so.
  if (!other && !needsAll && run.operations.some(({ op }) => seen.stored.has(op.id))) return undefined
  const names = held.map(({ name }) => `“${name}”`).join(' or ')
  const never = `${describeWrite(unseen)} was never found in ${names} on any server`
  return other ? `${other.description}, and ${never}` : never
}

/** Finds a stored write whose position or content a checker cannot compare between servers. */
function findIncompleteEntry({ nodes, operations }: RunState, held: readonly Declared[]) {
  const writes = new Map(operations.filter(isWrite).map(({ op }) => [op.id, op]))
  for (const { id: node, context } of nodes)
    for (const { name } of held)
      for (const [index, entry] of Object.entries(fieldOf(context as Server, name) ?? {}))
        for (const stored of requestsIn(entry)) {
          const write = writes.get(stored.id)
          if (!write) continue
          const path = `On ${node}, ${pathOf(context as Server, name)}`
          if (!/^\d+$/.test(index)) return `${path} is an object, not a list`
          const missing = (['key', 'value'] as const).find(
            (part) =>
              write[part] !== undefined &&
              write[part] !== stored[part] &&
              !wordsOf(entry).includes(wordsOf(write[part])),
          )
          if (missing) return `${path}[${index}] has the id of a write, but not its ${missing}`
        }
  return undefined
}

function findUnreadableCommits(seen: Seen, run: RunState, held: readonly Declared[], needsAll: boolean) {
  const [name, ...more] = held.flatMap(({ sure }) => sure ?? [])
  if (name === undefined) return 'The program names no commit count in holds()'
  if (more.length > 0) return `The program declares ${more.length + 1} logs with a commit count`
  const problem = seen.badCount ?? seen.badLog
  if (problem !== undefined) return problem
  const acknowledged = acknowledgedIn(run)
  if (acknowledged.length > 0 && !seen.fields.includes(name)) return noSuchField(name)
  if (!needsAll) return undefined
  const due = acknowledged.filter(({ returnedAt = run.at }) => run.at - returnedAt > msToMicros(COMMIT_LAG_MS))
  // Only the last entry may be missing: an index that starts at 0 is one less than the count.
  const missing = due.find(
    ({ op, returnedAt = run.at }) => !seen.committed.has(op.id) && due.some(({ calledAt }) => calledAt > returnedAt),
  )
  return missing && `${describeWrite(missing)} was never counted in “${name}” on any server`
}

function findUnreadableRoles(seen: Seen, run: RunState, top: Top): string | undefined {
  if (!seen.hasRole && top.state['role'] === undefined) return 'The state of the program has no field “role”'
  if (seen.misspelledRole !== undefined || seen.hasLeader) return seen.misspelledRole
  if (seen.unknownRole !== undefined) return `${seen.unknownRole}, and no server ever had the role 'leader'`
  return acknowledgedIn(run).length > 0
    ? "Writes were acknowledged, but no server ever had the role 'leader'"
    : undefined
}

/** Watches the fields that a program declares with `holds()`, and its roles and terms. */
export function createReadability(top: Top): ReadabilityReducer<Seen> {
  const held = declaredAs(top, 'holds')
  const explain = (found: string | undefined, need: string) => found && `${found}. ${need}`
  const problems: Readonly<Record<ServerData, (seen: Seen, run: RunState) => string | undefined>> = {
    writes: (seen, run) => explain(findUnreadableWrites(seen, run, held, false), needs.writes),
    oneLog: () => explain(held.length > 1 ? 'The program calls holds() more than once' : undefined, needs.log),
    wholeLog: (seen, run) =>
      explain(findUnreadableWrites(seen, run, held, true), needs.writes) ??
      explain(findIncompleteEntry(run, held), needs.log),
    commits: (seen, run) => explain(findUnreadableCommits(seen, run, held, false), needs.commits),
    allCommits: (seen, run) => explain(findUnreadableCommits(seen, run, held, true), needs.commits),
    roles: (seen, run) => explain(findUnreadableRoles(seen, run, top), needs.roles),
    terms: (seen) => explain(seen.badTerm, needs.terms),
  }
  return {
    id: 'program/readability',
    hasCommitCount: held.some(({ sure }) => sure !== undefined),
    start: () => ({ stored: new Set(), committed: new Set(), otherEntries: [], fields: [] }),
    step(seen, event, before: NodeState, after: NodeState) {
      const [was, is] = [before.context as Server, after.context as Server]
      if (after.role !== 'server' || was === is || is.state === undefined || is.died) return seen
      return held.reduce(
        (soFar: Seen, each) => observeField(soFar, event, was, is, each, top),
        observeRole(seen, event, is),
      )
    },
    whyUnreadable: (seen, data, run) => problems[data](seen, run),
  }
}

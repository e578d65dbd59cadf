import * as v from 'valibot'
import type { Boot, NodeId, Operation, Protocol, Role } from './protocol.ts'
import { oneOf, ScenarioError, formatValue } from './errors.ts'
import type { Intervention } from './interventions.ts'
import { checkKnob } from './knobs.ts'
import { read } from './parse-scenario.ts'
import type { OpSpec } from './scenario.ts'

/** What a scenario's lines may refer to. Ids are case-insensitive; `ids` gives the scenario's own spelling. */
export interface Names {
  readonly ids: ReadonlyMap<string, NodeId>
  /** Who is shown under a name, null where several are: people write what they see. */
  readonly called: ReadonlyMap<string, NodeId | null>
  readonly clients: readonly NodeId[]
  readonly protocol: Protocol
}

/** Whom an id or a shown name means. */
export const idOf = (text: string, { ids, called }: Names): NodeId | undefined =>
  ids.get(text.toLowerCase()) ?? called.get(text.toLowerCase()) ?? undefined

const ROLE_REF = /^@(leader|follower[1-9]\d?)$/i

const ROLES = ['@leader', '@follower1']

/** `offered`: whom it makes sense to name there. */
function nodeRef(
  id: string,
  path: string,
  names: Names,
  offered: readonly string[] = [...names.ids.values(), ...ROLES],
): string {
  if (ROLE_REF.test(id)) return id.toLowerCase()
  const known = idOf(id, names)
  if (known === undefined) throw unknownNode(id, path, names, offered)
  return known
}

export function unknownNode(id: string, path: string, { called }: Names, offered: readonly string[]): ScenarioError {
  const isShared = called.has(id.toLowerCase())
  const found = isShared
    ? `the name ${formatValue(id)}, which several nodes have`
    : `the unknown node ${formatValue(id)}`
  return new ScenarioError(path, found, oneOf(offered))
}

/** Clients answer nobody, and no operator works on them. */
const serversOf = ({ ids, clients }: Names): readonly string[] =>
  [...ids.values()].filter((id) => !clients.includes(id))

interface Asked {
  readonly op: string
  readonly client?: string | undefined
  readonly node?: string | undefined
  readonly to?: string | undefined
  readonly key?: string | undefined
  readonly value?: unknown
}

/** The servers that its key or value names. What else may stand there is for the protocol to judge. */
function respelt({ key, value }: Asked, { names: naming, mayName }: Operation, names: Names): Partial<Asked> {
  const serverIn = (text: string): string | undefined => {
    const id = idOf(text, names)
    return id !== undefined && names.clients.includes(id) ? undefined : id
  }
  if (mayName && typeof value === 'string') return { value: serverIn(value) ?? value }
  // Names may have spaces in them, and ids may have them in between.
  const spelt = (text: string): string =>
    text.replaceAll(
      /[^\s,>](?:[^,>]*[^\s,>])?/g,
      (part) => serverIn(part) ?? part.replaceAll(/\S+/g, (word) => serverIn(word) ?? word),
    )
  if (naming?.in !== 'value') return naming && key !== undefined ? { key: spelt(key) } : {}
  const each = (named: unknown): unknown => (typeof named === 'string' ? spelt(named) : named)
  return value === undefined ? {} : { value: Array.isArray(value) ? value.map(each) : each(value) }
}

/** An operation that the protocol has, asked for by somebody who may. */
function checkOp<O extends Asked>(op: O, path: string, names: Names, roles: readonly string[]): O {
  const offered = [...serversOf(names), ...roles]
  const { operations } = names.protocol
  const known = operations.find((each) => each.op === op.op)
  if (!known) throw new ScenarioError(`${path}.op`, formatValue(op.op), oneOf(operations.map((each) => each.op)))
  const spelt = {
    ...(op.to !== undefined && { to: nodeRef(op.to, `${path}.to`, names, offered) }),
    ...respelt(op, known, names),
  }
  if (known.by === 'operator') {
    if (op.client !== undefined) {
      throw new ScenarioError(
        `${path}.client`,
        formatValue(op.client),
        `no client: an operator does "${op.op}" on a node`,
      )
    }
    if (op.node === undefined) {
      throw new ScenarioError(`${path}.node`, 'nothing', `the node on which an operator does "${op.op}"`)
    }
    return { ...op, ...spelt, node: nodeRef(op.node, `${path}.node`, names, offered) }
  }
  if (op.node !== undefined) {
    throw new ScenarioError(`${path}.node`, formatValue(op.node), `no node: a client asks for "${op.op}"`)
  }
  return { ...op, ...spelt, client: clientRef(op.client ?? names.clients[0], `${path}.client`, names) }
}

function clientRef(id: string | undefined, path: string, names: Names): string {
  const known = id === undefined ? undefined : idOf(id, names)
  if (known !== undefined && names.clients.includes(known)) return known
  const takes = names.clients.length > 0 ? oneOf(names.clients) : 'a client: the scenario has none'
  throw new ScenarioError(path, formatValue(id), takes)
}

/** The workload is the same whoever leads: roles are for the script. */
export function checkWorkload(spec: OpSpec, path: string, names: Names): OpSpec {
  for (const field of ['node', 'to'] as const) {
    if (spec[field]?.startsWith('@')) {
      throw new ScenarioError(`${path}.${field}`, formatValue(spec[field]), oneOf(serversOf(names)))
    }
  }
  if (spec.every !== undefined && spec.poissonPerSecond !== undefined) {
    throw new ScenarioError(
      `${path}.poissonPerSecond`,
      formatValue(spec.poissonPerSecond),
      'either every or poissonPerSecond',
    )
  }
  return checkOp(spec, path, names, [])
}

/** A line of the script with every node, timer, knob, rule and operation checked and in the scenario's spelling. */
export function resolveLine(line: Intervention, path: string, names: Names): Intervention {
  const ref = (id: string, field: string): string => nodeRef(id, `${path}.${field}`, names)
  switch (line.do) {
    case 'op':
      return checkOp(line, path, names, ROLES)
    case 'set':
      return checkSet(line, path, names)
    case 'timeout':
      if (!names.protocol.timers.includes(line.timer)) {
        throw new ScenarioError(`${path}.timer`, formatValue(line.timer), oneOf(names.protocol.timers))
      }
      return { ...line, node: ref(line.node, 'node') }
    case 'partition':
      return { ...line, sides: checkSides(line.sides, path, names) }
    case 'heal':
      if (line.partitionOnly && (line.from !== undefined || line.to !== undefined || line.all)) {
        throw new ScenarioError(`${path}.partitionOnly`, 'true', 'it only without "from", "to" and "all"')
      }
      return {
        ...line,
        ...(line.from !== undefined && { from: ref(line.from, 'from') }),
        ...(line.to !== undefined && { to: ref(line.to, 'to') }),
      }
    case 'add':
      if (line.role !== undefined) checkRole(line.role, `${path}.role`, names.protocol)
      if (line.node.startsWith('@')) {
        throw new ScenarioError(`${path}.node`, formatValue(line.node), 'an id without @')
      }
      return { ...line, node: ref(line.node, 'node') }
    case 'drop':
    case 'duplicate':
    case 'hold':
    case 'release':
    case 'tamper':
      return checkMessage({ ...line, from: ref(line.from, 'from'), to: ref(line.to, 'to') }, path)
    case 'cut':
    case 'lossy':
    case 'slowLink':
    case 'bandwidth':
      return { ...line, from: ref(line.from, 'from'), to: ref(line.to, 'to') }
    default:
      return { ...line, node: ref(line.node, 'node') }
  }
}

export function checkRole(role: string, path: string, protocol: Protocol): void {
  const roles = rolesToName(protocol)
  if (!roles.includes(role)) throw new ScenarioError(path, formatValue(role), oneOf(roles))
}

/** Nobody is new when a scenario begins. */
export const rolesToName = ({ roles }: Protocol): readonly string[] =>
  Object.keys(roles).filter((role) => role !== 'newcomer')

interface MessageRef {
  readonly type?: string | undefined
  readonly nth?: number | undefined
  readonly sentAtMs?: number | undefined
  readonly k?: number | undefined
  readonly copy?: number | undefined
}

function checkMessage<L extends MessageRef>(line: L, path: string): L {
  if (line.sentAtMs === undefined) {
    const field = (['k', 'copy'] as const).find((each) => line[each] !== undefined)
    if (!field) return line
    throw new ScenarioError(`${path}.sentAtMs`, 'nothing', `when it was sent: ${field} is part of a message's birth`)
  }
  if (line.nth !== undefined) {
    throw new ScenarioError(
      `${path}.nth`,
      formatValue(line.nth),
      'either a birth (type, sentAtMs, k, copy) or a selector (type, nth)',
    )
  }
  if (line.type === undefined) {
    throw new ScenarioError(`${path}.type`, 'nothing', "the message's type: a birth names from, to, type and sentAtMs")
  }
  return line
}

function checkSet(line: Extract<Intervention, { do: 'set' }>, path: string, names: Names): Intervention {
  if ((line.knob === undefined) === (line.rule === undefined)) {
    throw new ScenarioError(
      path,
      line.knob === undefined ? 'neither knob nor rule' : 'knob and rule',
      '{ knob, value } or { rule, on }',
    )
  }
  const stray = line.knob === undefined ? 'value' : 'on'
  if (line[stray] !== undefined) {
    throw new ScenarioError(`${path}.${stray}`, formatValue(line[stray]), '{ knob, value } or { rule, on }')
  }
  if (line.knob !== undefined) {
    checkKnob(names.protocol, line.knob, line.value, { name: `${path}.knob`, value: `${path}.value` })
    return line
  }
  if (!names.protocol.rules.some((rule) => rule.id === line.rule)) {
    throw new ScenarioError(`${path}.rule`, formatValue(line.rule), oneOf(names.protocol.rules.map((rule) => rule.id)))
  }
  if (line.on === undefined) throw new ScenarioError(`${path}.on`, 'nothing', 'true or false')
  return line
}

function checkSides(sides: readonly (readonly string[])[], path: string, names: Names): string[][] {
  const taken = new Set<string>()
  return sides.map((side, i) =>
    side.map((id, j) => {
      const place = `${path}.sides[${i}][${j}]`
      const known = nodeRef(id, place, names)
      if (taken.has(known)) throw new ScenarioError(place, formatValue(id), 'each node on one side only')
      taken.add(known)
      return known
    }),
  )
}

/** The protocol's own schema says what may be on a disk, and where a node is named there. */
export function checkDisk(
  disk: unknown,
  { disk: schemaOf }: Role,
  node: Pick<Boot, 'self' | 'members'>,
  path: string,
  names: Names,
  deleted: ReadonlySet<string>,
): unknown {
  if (!schemaOf) throw new ScenarioError(path, formatValue(disk), 'no disk: this role starts from nothing')
  const isServer = (id: NodeId | undefined): boolean => id !== undefined && !names.clients.includes(id)
  const expected = (): string => `a server: ${oneOf([...names.ids.values()].filter(isServer))}`
  const serverId = v.pipe(
    v.string(expected),
    v.check((id) => isServer(idOf(id, names)) || deleted.has(id), expected),
    v.transform((id) => idOf(id, names) ?? id),
  )
  return read(schemaOf(serverId, node), disk, path)
}

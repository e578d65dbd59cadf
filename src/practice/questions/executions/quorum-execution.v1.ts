import { joinWithAnd } from '#engine/lib/format-text.ts'
import { formatQuorumSizes, type QuorumCase } from '#practice/cases/quorum/model.ts'
import { getDirectQuorumKnobs } from '#practice/cases/quorum/scenario.ts'
import { iterateSubsets } from '#practice/cases/quorums.ts'
import { createOptionField } from '../marking-scheme.ts'
import type { Reason } from '../question-type.ts'
import { toDelivery, withRoundTrip, type Step } from './steps.ts'
import { drawTargetTable } from './target-table.ts'
import { createOpening, type ExecutionTask } from './task.ts'
import { createPossibilityType, type Possibility } from './yes-no-form.ts'

/** A version is 1 or 2 for Ana's two writes, and 0 for no value. */
interface ReadResults extends QuorumCase {
  readonly writesBack: boolean
  readonly values: readonly [number, number]
  /** The versions that Ben's two reads return. */
  readonly ben: readonly [number, number]
  /** The version that Ana reads after her writes, if she reads. */
  readonly ana?: number
}

interface Read {
  readonly client: string
  readonly name: string
  /** The number of the client's earlier reads. */
  readonly position: number
  readonly version: number
}

/** A moment between two operations' rounds. Replicas are counted from 0. */
interface Moment {
  readonly versions: readonly number[]
  readonly completeWrites: number
  readonly readsLeft: readonly Read[]
  readonly benWriteBacks: number
  readonly steps: readonly Step[]
  readonly story: readonly string[]
}

const ANA = 'c1'
const BEN = 'c2'
const LAST_VERSION = 2

const getId = (replica: number): string => `n${replica + 1}`
const formatVersion = ({ values }: ReadResults, version: number): string => String(values[version - 1] ?? 'nothing')
const overlaps = ({ n, r, w }: QuorumCase): boolean => r + w > n
const listReads = ({ ben: [first, second], ana }: ReadResults): Read[] => [
  { client: BEN, name: 'Ben’s first read', position: 0, version: first },
  { client: BEN, name: 'Ben’s second read', position: 1, version: second },
  ...(ana === undefined ? [] : [{ client: ANA, name: 'Ana’s read', position: 0, version: ana }]),
]

const describeOverlap = ({ n, r, w }: QuorumCase): string =>
  `R + W = ${r + w} is greater than N = ${n}, so every read quorum includes one of these ${w} replicas.`

function findMissedWrite(given: ReadResults): string | undefined {
  const { ben, ana = LAST_VERSION, values, w } = given
  if (!overlaps(given)) return undefined
  if (ana < LAST_VERSION)
    return `Ana reads after her write of ${values[1]} is complete, so ${w} replicas have that value. ${describeOverlap(given)}`
  return ben[0] === LAST_VERSION && ben[1] === 0
    ? `Ben reads ${values[1]}, so Ana has started her second write. Her first write is then complete, and ${w} replicas have a value. ${describeOverlap(given)}`
    : undefined
}

function findMissedWriteBack(given: ReadResults): string | undefined {
  const [first, second] = given.ben
  return overlaps(given) && given.writesBack && second < first
    ? `Ben’s first read returns ${formatVersion(given, first)} only when ${given.w} replicas have that value or a newer one. ${describeOverlap(given)}`
    : undefined
}

const raise = (versions: readonly number[], replicas: readonly number[], version: number): number[] =>
  versions.map((own, replica) => (replicas.includes(replica) ? Math.max(own, version) : own))

const withRound = (
  steps: readonly Step[],
  client: string,
  replicas: readonly number[],
  type: string,
  ordinal: number,
) =>
  replicas.reduce(
    (before, replica) =>
      withRoundTrip(before, toDelivery(client, getId(replica), type, ordinal), type === 'get' ? 'got' : 'kept'),
    steps,
  )

/** Returns the write quorum that changes the fewest replicas. */
const pickNewest = ({ w }: QuorumCase, { versions }: Moment): number[] =>
  [...versions.keys()].toSorted((a, b) => (versions[b] ?? 0) - (versions[a] ?? 0)).slice(0, w)

function* listWriteMoves(given: ReadResults, moment: Moment): Generator<Moment> {
  const { versions, completeWrites, steps } = moment
  const current = Math.min(completeWrites + 1, LAST_VERSION)
  if (completeWrites < LAST_VERSION) {
    const quorum = pickNewest(given, moment)
    const acknowledged = withRound(steps, ANA, quorum, 'put', current)
    yield { ...moment, versions: raise(versions, quorum, current), completeWrites: current, steps: acknowledged }
  }
  for (const [replica, own] of versions.entries()) {
    for (let version = own + 1; version <= current; version++) {
      const put = toDelivery(ANA, getId(replica), 'put', version)
      yield { ...moment, versions: raise(versions, [replica], version), steps: [...steps, put] }
    }
  }
}

function* listReadMoves(given: ReadResults, moment: Moment, read: Read): Generator<Moment> {
  const { versions, completeWrites, readsLeft } = moment
  const isNext = readsLeft.find(({ client }) => client === read.client) === read
  const isStillWriting = read.client === ANA && completeWrites < LAST_VERSION
  if (!isNext || isStillWriting) return

  for (const quorum of iterateSubsets([...versions.keys()], given.r)) {
    const newest = Math.max(...quorum.map((replica) => versions[replica] ?? 0))
    if (newest === read.version) yield applyRead(given, moment, read, quorum)
  }
}

function applyRead(given: ReadResults, moment: Moment, read: Read, quorum: readonly number[]): Moment {
  const { versions, completeWrites, readsLeft, benWriteBacks } = moment
  const { client, name, position, version } = read
  const holders = quorum.filter((replica) => versions[replica] === version)
  const mustWriteBack = given.writesBack && version > 0 && holders.length < given.w
  const targets = mustWriteBack ? pickNewest(given, moment) : []

  const afterGet = withRound(moment.steps, client, quorum, 'get', position + 1)
  const putOrdinal = (client === ANA ? LAST_VERSION : benWriteBacks) + 1

  const state = `S1 to S${given.n} have ${joinWithAnd(versions.map((own) => formatVersion(given, own)))}`
  const reached = joinWithAnd(quorum.map((replica) => `S${replica + 1}`))
  return {
    completeWrites,
    versions: raise(versions, targets, version),
    readsLeft: readsLeft.filter((other) => other !== read),
    benWriteBacks: benWriteBacks + Number(mustWriteBack && client === BEN),
    steps: withRound(afterGet, client, targets, 'put', putOrdinal),
    story: [...moment.story, `When ${state}, ${name} reaches ${reached}.`],
  }
}

/** Searches the executions in which a read is not interleaved with other steps. Finding none proves nothing. */
function findExecution(given: ReadResults): Moment | undefined {
  const versions = Array.from({ length: given.n }, () => 0)
  const start: Moment = {
    versions,
    completeWrites: 0,
    readsLeft: listReads(given),
    benWriteBacks: 0,
    steps: [],
    story: [],
  }
  const moments = new Map([['', start]])
  for (const moment of moments.values()) {
    if (moment.readsLeft.length === 0) return moment
    const reads = moment.readsLeft.flatMap((read) => [...listReadMoves(given, moment, read)])
    for (const next of [...reads, ...listWriteMoves(given, moment)]) {
      const key = JSON.stringify([
        next.versions.toSorted((a, b) => a - b),
        next.completeWrites,
        next.readsLeft.map(({ name }) => name),
      ])
      if (!moments.has(key)) moments.set(key, next)
    }
  }
  return undefined
}

function solve(given: ReadResults): Possibility {
  const contradiction = findMissedWrite(given) ?? findMissedWriteBack(given)
  if (contradiction) return { reason: contradiction }
  const { n, r, w } = given
  const { steps = [], story = [] } = findExecution(given) ?? {}
  const principle = overlaps(given)
    ? 'A write that is still in progress can be on a single replica, which one read finds and the next misses.'
    : `R + W = ${r + w} is not greater than N = ${n}, so a read quorum can miss a write quorum.`
  return { steps, reason: [principle, ...story].join(' ') }
}

function findTrap(given: ReadResults): string {
  if (findMissedWrite(given)) return 'complete-write'
  if (findMissedWriteBack(given)) return 'written-back'
  return overlaps(given) ? 'write-in-progress' : 'disjoint-quorums'
}

function getReason(given: ReadResults): Omit<Reason, 'isAsked'> {
  const { ben, ana = LAST_VERSION, writesBack } = given
  const reads = listReads(given).map(({ name }) => name)
  const [firstRead = '', secondRead = '', anasRead = ''] = reads
  const firstWrite = 'Ana’s first write'
  const secondWrite = 'Ana’s second write'

  const misses = [
    ana < LAST_VERSION && { read: anasRead, missed: secondWrite },
    ana === 0 && { read: anasRead, missed: firstWrite },
    ben[0] === LAST_VERSION && ben[1] === 0 && { read: secondRead, missed: firstWrite },
    writesBack && ben[1] < ben[0] && { read: secondRead, missed: firstRead },
  ]
  const label = 'Which operation must have finished before that read, with a newer value on W replicas?'
  return {
    fields: [
      createOptionField('choice', 'read', 'Which read returns a value that is too old?', reads),
      createOptionField('choice', 'missed', label, [firstWrite, secondWrite, firstRead]),
    ],
    keys: overlaps(given) ? misses.filter((miss) => miss !== false) : [],
  }
}

const getTask = (given: ReadResults): ExecutionTask => ({
  opening: createOpening({
    title: 'Quorums: give an execution',
    protocol: 'quorum',
    nodes: given.n,
    clients: 2,
    knobs: {
      ...getDirectQuorumKnobs(given),
      quorumTimeoutMs: 60_000,
      repair: given.writesBack ? 'before-answer' : 'none',
    },
    workload: [
      ...given.values.map((value) => ({ client: ANA, op: 'write', key: 'x', value })),
      ...listReads(given).map(({ client }) => ({ client, op: 'read', key: 'x' })),
    ],
  }),
  timeouts: {},
  target: listReads(given).map(({ client, name, position, version }) => ({
    text: `${name} returns ${formatVersion(given, version)}`,
    describeGap({ getResults }) {
      const result = getResults(client)[position + (client === ANA ? LAST_VERSION : 0)]
      if (result === undefined) return `${name} has not returned`
      const text = String(result ?? 'nothing')
      return text !== formatVersion(given, version) && `${name} has returned ${text}`
    },
  })),
})

export const questionType = createPossibilityType<ReadResults, unknown>({
  protocol: 'quorum',
  traps: ['write-in-progress', 'disjoint-quorums', 'complete-write', 'written-back'],
  misconceptions: {
    'overlap-is-enough': {
      title: 'Assumes that R + W > N keeps reads in order',
      diagnosis: 'R + W > N protects only a write that is complete.',
      saysYes: (given) => !overlaps(given),
    },
    'ignores-write-back': {
      title: 'Ignores the write-back of a read',
      diagnosis: 'A write-back completes the write that the read has seen.',
      saysYes: (given) => !findMissedWrite(given),
    },
    'ignores-overlap': {
      title: 'Lets a read miss a complete write',
      diagnosis: 'If R + W > N, no read can miss a write that is complete.',
      saysYes: () => true,
    },
  },
  generate(random, trap, size) {
    const n = size === 'short' ? random.integer(3, 4) : random.integer(4, 5)
    const r = random.integer(1, n - 1)
    const w = random.integer(1, n - 1)
    const pickVersion = () => random.integer(0, LAST_VERSION)
    const given: ReadResults = {
      n,
      r,
      w,
      writesBack: random.chance(0.5),
      values: random.shuffle([3, 4, 5, 6, 7, 8, 9]).slice(0, 2) as [number, number],
      ben: [pickVersion(), pickVersion()],
      ...(size === 'exam' && { ana: pickVersion() }),
    }
    // Ben's reads always go backwards, so that this does not give the answer away.
    if (r + w < n || given.ben[1] >= given.ben[0] || findTrap(given) !== trap) return undefined
    return solve(given).steps?.length === 0 ? undefined : given
  },
  getPrompt: (given) => ({
    situation: `A register x is replicated with ${formatQuorumSizes(given)}, and has no value at first. A client sends each request to all replicas, and waits for W acknowledgements or R responses. A read returns the newest of these values${given.writesBack ? ', but first writes it back until W replicas have it or a newer one' : ' and writes nothing back'}. Ana writes ${given.values[0]}, then ${given.values[1]}${given.ana === undefined ? '' : ', and then reads'}. Concurrently, Ben reads twice. Each client waits for one operation before it starts the next. Messages can be delayed, reordered or lost. No replica crashes, and no request times out.`,
    question: 'Can the reads return these values in one execution?',
  }),
  getTask,
  solve,
  getReason,
  draw: (given, layout) =>
    drawTargetTable(
      ['operation', 'returns'],
      listReads(given).map(({ name, version }) => [name, formatVersion(given, version)]),
      layout,
    ),
})

import {
  defineSpec,
  message,
  type ConfigOf,
  type EventOf,
  type InvalidKnobReason,
  type MessageOf,
  type NodeId,
  type NoteNameOf,
} from '#kit'
import { formatWaitForEdges, getTxnNumber, type AttemptName, type LockRequest, type WaitForEdge } from './lock-table.ts'

export interface Probe {
  /** The transactions that the probe has passed: first its initiator, last its sender. */
  readonly path: readonly AttemptName[]
  readonly to: AttemptName
  /** Distinguishes the searches of one initiator. */
  readonly round: number
  /** True if a transaction on the path waits for several others, so that there may be a second cycle. */
  readonly hasBranched: boolean
}

/** Formats a lock as the step that needs it: `r1(x)` for a shared lock, and `w1(x)` for an exclusive one. */
export const formatLock = ({ txn, key, mode }: LockRequest): string =>
  `${mode === 'shared' ? 'r' : 'w'}${getTxnNumber(txn)}(${key})`

const withDeadlockHandling = { algorithm: ['timeout', 'central', 'edge-chasing', 'wait-die', 'wound-wait'] } as const

export const spec = defineSpec({
  messages: {
    lock: message<LockRequest>('LOCK', (lock) => `LOCK ${formatLock(lock)}`),
    granted: message<LockRequest>('GRANTED', (lock) => `GRANTED ${formatLock(lock)}`),
    wait: message<{ txn: AttemptName; key: string; waitsFor: readonly AttemptName[] }>(
      'WAIT',
      ({ waitsFor }) => `WAIT for ${waitsFor.join(', ')}`,
    ),
    /** Releases the lock on `key`, or else all the transaction's locks and its waiting request. */
    release: message<{ txn: AttemptName; key?: string }>('RELEASE', ({ txn }) => `RELEASE ${txn}`),
    abort: message<{ txn: AttemptName; cause: 'died' | 'wounded' | 'victim' }>('ABORT', ({ txn }) => `ABORT ${txn}`),
    probe: message<Probe>(
      'PROBE',
      ({ path, to }) => `PROBE(${[path[0], path.at(-1), to].map((txn = '') => getTxnNumber(txn)).join(',')})`,
    ),
    /** A site's whole local wait-for graph. `round` is set if it responds to a `confirm`. */
    edges: message<{ edges: readonly WaitForEdge[]; round?: number }>('EDGES', ({ edges }) =>
      edges.length === 1 ? `EDGES ${formatWaitForEdges(edges)}` : `EDGES (${edges.length})`,
    ),
    confirm: message<{ round: number }>('CONFIRM', () => 'CONFIRM'),
  },
  timers: ['step', 'restart', 'lockWait', 'probe'],
  settings: {
    algorithm: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'timeout', 'central', 'edge-chasing', 'wait-die', 'wound-wait'],
      choiceLabels: { central: 'central detector', 'edge-chasing': 'edge chasing' },
      isFixed: true,
      label: 'Deadlock handling',
    },
    schedule: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: 'r1(x) r2(x) w1(x) w2(x)',
      label: 'Schedule',
      help: 'r1(x) and w1(x) make T1 read and write x. c1 commits T1, a1 aborts it at once, and - is a pause. A transaction without c or a commits after the last step. Its number is its timestamp, so T1 is older than T2.',
    },
    placement: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: 'x@S1 y@S2 T1@S2',
      label: 'Sites of keys and transactions',
      help: 'By default, T1, x and a are on the first site, T2, y and b are on the second, and so on. A central detector is on the first site. Move it with detector@S2.',
    },
    stepMs: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 60_000,
      isFixed: true,
      unit: 'ms',
      label: 'Time between steps',
      help: 'Allow four message delays, so that an abort takes effect before the next step. For an exercise with one lock manager, use one site.',
    },
    timeoutMs: {
      kind: 'number',
      default: 500,
      min: 1,
      max: 60_000,
      unit: 'ms',
      only: { algorithm: ['timeout'] },
      label: 'Lock wait timeout',
      help: 'A short timeout aborts transactions that are not deadlocked. A long one lets a deadlock last.',
    },
    initiators: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: 'T1',
      only: { algorithm: ['edge-chasing'] },
      label: 'Transactions that start probes',
      help: 'By default, every transaction does as soon as it is blocked. A transaction that you name waits until the schedule’s last read or write. Enter none to start probes only from a site’s menu.',
    },
    probeDelayMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      only: { algorithm: ['edge-chasing'] },
      label: 'Wait before starting a probe',
      help: 'A delay saves the probes of short waits, but a deadlock lasts longer.',
    },
    restart: {
      kind: 'flag',
      default: true,
      only: withDeadlockHandling,
      label: 'Restart aborted transactions',
      help: 'Turn this off for an exercise in which an aborted transaction takes no further steps.',
    },
    restartMs: {
      kind: 'range',
      default: [200, 400],
      min: 10,
      max: 60_000,
      unit: 'ms',
      only: withDeadlockHandling,
      label: 'Retry delay',
      help: 'The time until an aborted transaction restarts, or a probe is repeated. With a fixed delay, transactions that abort together can deadlock again.',
    },
  },
  safety: {
    'two-phase': {
      title: 'Two phases: a transaction acquires no lock after it has released one',
      why: 'Another transaction can write between two steps of a reader, so the schedule may not be serializable.',
      source: 'Eswaran et al. 1976, The Notions of Consistency and Predicate Locks in a Database System',
    },
    strict: {
      title: 'No early unlock: a transaction keeps its exclusive locks until it commits or aborts',
      why: 'Another transaction can read a value whose writer has not committed and may still abort.',
      source: 'Bernstein, Hadzilacos & Goodman 1987, Concurrency Control and Recovery in Database Systems',
    },
    'confirm-cycle': {
      title: 'The detector confirms a cycle with the sites before it aborts a transaction',
      why: 'Reports from different times can form a cycle that never existed, which is a phantom deadlock.',
      source: 'Ho & Ramamoorthy 1982, Protocols for Deadlock Detection in Distributed Database Systems',
      only: { algorithm: ['central'] },
    },
    'one-victim': {
      title: 'One victim per cycle: every initiator chooses the youngest transaction of the cycle',
      why: 'Every initiator that finds the cycle aborts itself, although one abort would end the deadlock.',
      source: 'Coulouris et al., Distributed Systems: Concepts and Design, Distributed deadlocks',
      only: { algorithm: ['edge-chasing'] },
    },
  },
  sentences: {
    plans: '{node} is the home site of {txns}.',
    begins: '{txn} begins on {node} with timestamp {timestamp}.',
    defers: '{txn} is {status}, so its step {step} has to wait.',
    requests: '{txn} needs a lock on {key} in {mode} mode for {step}. The lock is managed by {site}.',
    reads: '{txn} holds a lock on {key}, so it reads {key}.',
    writes: '{txn} holds the exclusive lock on {key}, so it writes {key}.',
    blocks: '{node} marks {txn} as blocked. It waits for {blockers}.',
    unlocksEarly: '{txn} gives up its lock on {key} before it commits.',
    commits: '{txn} commits and releases its locks.',
    aborts: '{txn} aborts because {reason}. It releases its locks.',
    clientAborts: '{txn}’s client aborts it. It releases its locks and will not be restarted.',
    givesUp: '{txn} will not be restarted.',
    restarts: '{node} restarts T{timestamp} as {txn}, with its original timestamp {timestamp}.',
    ignores: '{node} ignores the {message} for {txn}, which {reason}.',
    grants:
      'No other transaction has a conflicting lock or earlier request, so {node} grants {txn} the {mode} lock on {key}.',
    conflicts: '{txn}’s request for {key} in {mode} mode conflicts with {blockers}.',
    waits: '{txn} waits for {blockers} in {node}’s queue for {key}.',
    releases: '{node} releases {txn}’s lock on {key}.',
    releasesAll: '{node} removes {txn} from its lock table.',
    timesOut: '{txn} is still waiting for {key} when its timer expires, so {node} assumes a deadlock.',
    dies: '{txn} is younger than {older}, so it may not wait for {key}: it dies.',
    wounds: '{older} is older than {txn}, which blocks it on {key}, so it wounds {txn}.',
    reports: '{node} reports its wait-for graph to the detector: {edges}.',
    merges: '{node} stores the wait-for graph of {site}: {edges}.',
    suspects: 'The reports contain the cycle {cycle}, so {node} asks {sites} to confirm it.',
    dismisses: 'The cycle {cycle} is no longer in the reports, so {node} aborts no transaction for it.',
    detects: '{node} declares the deadlock {cycle}. The victim is {txn}, {choice}.',
    startsProbe: '{txn} is blocked, so it starts a probe to {blockers}.',
    forwardsProbe: '{txn} is blocked too, so {node} forwards {initiator}’s probe to {blockers}.',
    discardsProbe: '{node} discards {initiator}’s probe, because {txn} {reason}.',
    rejects: '{node} cannot do that: {reason}.',
    lostState: '{node} has lost its lock table and its transactions in the crash.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type = string> = EventOf<typeof spec, Type>

// The text settings: the schedule, the placement of keys and transactions, and the initiators of probes

export type Operation =
  | { readonly action: 'r' | 'w'; readonly key: string }
  | { readonly action: 'c' | 'a'; readonly key?: undefined }

export interface ScheduledOperation {
  readonly txnNumber: number
  readonly operation: Operation
  /** The position in the schedule, from 0. Pauses count. */
  readonly slot: number
}

type TextProblem = Omit<InvalidKnobReason, 'knob'>

const MAX_SCHEDULE_STEPS = 100
const STEP_PATTERN = /^(?:([rwsx])(\d{0,4})[([](\w{1,12})[)\]]|([ca])(\d{0,4}))$/i
const STEP_FORMS = 'a step such as r1(x), w1(x), c1 or a1, or - for a pause'

const splitIntoWords = (text: string): readonly string[] => text.match(/[^\s,;]+/g) ?? []

export const formatOperation = ({ action, key }: Operation, txnNumber: number): string =>
  key === undefined ? `${action}${txnNumber}` : `${action}${txnNumber}(${key})`

/**
 * Parses a schedule such as `r1(x) w2(x) - c1`. `s1(x)` and `x1(x)` also mean a read and a write. Transactions without
 * a commit or abort commit after the last step, oldest first. A step without a number belongs to `defaultNumber`.
 */
export function parseSchedule(text: string, defaultNumber?: number): readonly ScheduledOperation[] | TextProblem {
  const words = splitIntoWords(text.replaceAll(/[)\]]/g, '$& '))
  if (words.length > MAX_SCHEDULE_STEPS)
    return { found: `${words.length} steps`, expected: `at most ${MAX_SCHEDULE_STEPS}` }

  const steps: ScheduledOperation[] = []
  const ended = new Set<number>()
  for (const [slot, word] of words.entries()) {
    if (word === '-') continue

    const step = parseStep(word, defaultNumber)
    if (!step) return { found: `"${word}"`, expected: STEP_FORMS }

    const { txnNumber, operation } = step
    if (ended.has(txnNumber)) return { found: `"${word}"`, expected: `no step of T${txnNumber} after its end` }
    if (operation.key === undefined) ended.add(txnNumber)
    steps.push({ txnNumber, operation, slot })
  }

  const open = [...new Set(steps.map(({ txnNumber }) => txnNumber))].filter((txnNumber) => !ended.has(txnNumber))
  const commits = open
    .toSorted((a, b) => a - b)
    .map((txnNumber, i): ScheduledOperation => ({ txnNumber, operation: { action: 'c' }, slot: words.length + i }))
  return [...steps, ...commits]
}

function parseStep(word: string, defaultNumber: number | undefined): Omit<ScheduledOperation, 'slot'> | undefined {
  const [isStep, access = '', accessNumber, key, end = '', endNumber] = STEP_PATTERN.exec(word) ?? []
  const txnNumber = Number(accessNumber || endNumber || defaultNumber)
  if (!isStep || Number.isNaN(txnNumber)) return undefined

  if (key === undefined) return { txnNumber, operation: { action: /c/i.test(end) ? 'c' : 'a' } }
  return { txnNumber, operation: { action: /[rs]/i.test(access) ? 'r' : 'w', key } }
}

/** The sites of the cluster, and the keys, transactions and detector that the user placed on one of them. */
export interface Placement {
  readonly sites: readonly NodeId[]
  readonly placed: readonly (readonly [name: string, site: NodeId])[]
}

/** Parses a text such as `x@S1 T2@S1 detector@S3`. A site is given by its id or its position. Names ignore case. */
export function parsePlacement(text: string, sites: readonly NodeId[]): Placement | TextProblem {
  const placed: (readonly [string, NodeId])[] = []
  for (const word of splitIntoWords(text.replaceAll(/\s*[@=:]\s*/g, '@'))) {
    const [, name, where = ''] = /^(\w+)@([\w-]+)$/.exec(word) ?? []
    const site = sites.find((id) => id === where) ?? sites[Number(where.replace(/^s/i, '')) - 1]
    const found = `"${word}"`
    if (name === undefined) return { found, expected: 'a key or transaction and its site, such as x@S1 or T2@S1' }
    if (site === undefined) return { found, expected: `a site from S1 to S${sites.length}` }
    if (placed.some(([other]) => other === name.toLowerCase())) return { found, expected: `only one site for ${name}` }
    placed.push([name.toLowerCase(), site])
  }
  return { sites, placed }
}

const findSite = ({ sites, placed }: Placement, name: string, index: number): NodeId =>
  placed.find(([other]) => other === name.toLowerCase())?.[1] ?? sites.at(index % sites.length) ?? ''

/** By default, T1 runs on the first site, T2 on the second, and so on, wrapping around. */
export const getHomeSite = (placement: Placement, txnNumber: number): NodeId =>
  findSite(placement, `T${txnNumber}`, txnNumber - 1)

/** By default, the keys x, y, z, u, v, w are on consecutive sites, and so are a, b, c, and so on. */
export function getSiteOfKey(placement: Placement, key: string): NodeId {
  const letter = key.charAt(0).toLowerCase()
  const index = 'xyzuvw'.indexOf(letter)
  return findSite(placement, key, index >= 0 ? index : Math.max(0, 'abcdefghijklmnopqrst'.indexOf(letter)))
}

export const getDetectorSite = (placement: Placement): NodeId => findSite(placement, 'detector', 0)

/** Returns true if the `initiators` setting lets this transaction start probes automatically. */
export const isProbeInitiator = (initiators: string, txnNumber: number): boolean =>
  initiators.trim() === '' || splitIntoWords(initiators.toUpperCase()).includes(`T${txnNumber}`)

export function validateSetup(
  { schedule, placement, initiators }: Config,
  sites: readonly NodeId[],
): InvalidKnobReason | undefined {
  const steps = parseSchedule(schedule)
  if ('found' in steps) return { knob: 'schedule', ...steps }
  const placed = parsePlacement(placement, sites)
  if ('found' in placed) return { knob: 'placement', ...placed }
  const word = splitIntoWords(initiators).find((name) => !/^(T\d+|none)$/i.test(name))
  return word === undefined
    ? undefined
    : { knob: 'initiators', found: `"${word}"`, expected: 'a transaction such as T1, or none' }
}

import {
  createRowVisual,
  defineProtocol,
  defineSpec,
  message,
  msToMicros,
  ProtocolNode,
  sampleUniform,
  scaleToIntegerRange,
  setup,
  type CollectionItem,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type Metric,
  type Micros,
  type NodeBootInfo,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type NoteNameOf,
  type ProtocolVisual,
  type StateOf,
} from '#kit'

type Names = readonly string[]

export const formatNames = (names: Names, max = 4): string =>
  names.length > max ? `${names.length} rumors` : names.join(', ')

const DEFAULT_RUMOR = 'news'

const spec = defineSpec({
  messages: {
    /** The names of all updates that the sender is spreading. */
    share: message<{ names: Names }>('rumor', ({ names }) => formatNames(names, 2)),
    /** A request for the updates that the recipient is spreading. */
    pull: message('pull', () => ({ text: 'pull', routine: true })),
    /** The response to `share`: the updates that were new to the recipient (`needed`) and those that it already had. */
    feedback: message<{ needed: Names; needless: Names }>('feedback', ({ needed }) => ({
      text: needed.length > 0 ? 'new' : 'already known',
      routine: true,
    })),
  },
  timers: ['cycle'],
  settings: {
    cycleMs: {
      kind: 'number',
      default: 200,
      min: 10,
      max: 60_000,
      unit: 'ms',
      label: 'Cycle length',
      help: 'Each site contacts one random neighbor per cycle. If a cycle is shorter than a round trip, feedback arrives a cycle late.',
    },
    exchange: {
      kind: 'choice',
      default: 'push',
      choices: ['push', 'pull'],
      label: 'Exchange mode',
      help: 'With “push”, a site sends its rumors, and the last few sites are reached only by chance. With “pull”, every site requests rumors in every cycle, even if there are none. After a switch to “pull”, an idle site starts pulling when it next receives a rumor or restarts.',
    },
    losesInterest: {
      kind: 'choice',
      default: 'counter',
      choices: ['counter', 'coin', 'never'],
      choiceLabels: { coin: 'coin flip', never: 'never stop' },
      label: 'Stopping rule',
      help: 'With “counter”, a site stops spreading a rumor after k consecutive cycles in which it informs no new site. With “coin flip”, it stops with probability 1/k after each such cycle. Either way, some sites may never receive the rumor. With “never stop”, sites keep sending forever.',
    },
    k: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 20,
      step: 1,
      label: 'Stopping parameter (k)',
      help: 'A larger k costs more messages. With a smaller k, more sites never receive the rumor.',
    },
    feedback: {
      kind: 'flag',
      default: true,
      label: 'Feedback',
      help: 'If on, the recipient of each message tells the sender whether the rumor was new. If off, the sender gets no feedback and treats every cycle as if the recipient already knew the rumor.',
    },
  },
  safety: {},
  sentences: {
    planted: '{node} receives the new rumor {name} and will start spreading it in the next cycle.',
    hears: '{node} first hears the rumor {name} from {from} and will start spreading it in the next cycle.',
    countedOut: '{node}’s counter for the rumor {name} has reached {counter}, so it stops spreading the rumor.',
    tossedOut: 'Based on a coin toss, {node} stops spreading the rumor {name}.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type State = StateOf<Site>
export type On<Type> = EventOf<typeof spec, Type>

/** An update that a site is still spreading: in the paper's terms, the site is infective for it. */
export interface HotRumor {
  readonly name: string
  /** Whether the update arrived in the current gossip cycle. The site starts to share it in the next cycle. */
  readonly isNew: boolean
  /** Whether any recipient needed the update in this gossip cycle, or `null` if none has responded. */
  readonly feedback: 'needed' | 'needless' | null
  /** The number of consecutive cycles in which no recipient needed the update. */
  readonly counter: number
}

interface Disk {
  /** The names of the known updates, in order of arrival. */
  readonly known: readonly string[]
}

/** On a drifting clock, rounding errors can make the gossip timer fire up to this many microseconds early. */
const EARLY_US = 10

const getReachableSites = ({ self, members, neighbors }: NodeBootInfo<Config>): readonly NodeId[] =>
  neighbors ? members.filter((id) => id === self || neighbors.includes(id)) : members

/** One node, which the paper calls a site: the updates that it knows, and those that it is still spreading (§1.4). */
class Site extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  /** This site and the sites that it has a link to. Without a topology, these are all sites. */
  readonly members = getReachableSites(this.boot)
  disk: Disk = (this.boot.disk as Disk | undefined) ?? { known: [] }
  hot: readonly HotRumor[] = []
  /** The number of updates sent to other sites since boot. */
  sentCount = 0

  // Becoming infective

  onOperatorUpdate({ op }: On<'op'>) {
    this.inject(op.key)
  }

  /** The OK means only that this site has stored the update. */
  onClientUpdate({ from, message: { id, key } }: On<'request'>) {
    this.inject(key)
    this.send(from, { type: 'response', id, outcome: 'ok' })
  }

  private inject(key = DEFAULT_RUMOR) {
    this.learn([key], (name) => this.note('planted', { name }))
  }

  /** Stores the rumors that another site sent and, if feedback is on, tells it which were new in this cycle. */
  onRumors({ from, message: { names } }: On<'share'>) {
    this.learn(names, (name) => this.note('hears', { from, name }))
    if (!this.config.feedback) return
    const needed = names.filter((name) => this.hot.some((rumor) => rumor.name === name && rumor.isNew))
    this.send(from, { type: 'feedback', needed, needless: names.filter((name) => !needed.includes(name)) })
  }

  /** Stores the updates that the site did not know yet, and starts spreading them. */
  private learn(names: Names, explain: (name: string) => void) {
    const unknown = names.filter((name) => !this.disk.known.includes(name))
    const hasNews = this.check('isUnknown', unknown.length > 0, () =>
      unknown.length > 0 ? `new: ${formatNames(unknown)}` : `already known: ${formatNames(names)}`,
    )
    if (!hasNews) return
    for (const name of unknown) explain(name)
    if (!this.isSpreadingRumors()) this.scheduleCycle()
    this.disk = { known: [...this.disk.known, ...unknown] }
    this.hot = [...this.hot, ...unknown.map((name) => ({ name, isNew: true, feedback: null, counter: 0 }))]
  }

  isSpreadingRumors() {
    return this.hot.length > 0
  }

  // Spreading

  /** In push mode, the cycles start only when the site has a rumor. */
  startPulling() {
    if (this.config.exchange === 'pull') this.scheduleCycle()
  }

  /** Schedules the next cycle at a multiple of `cycleMs`, so that sites with equal clocks start together. */
  private scheduleCycle(after = this.now) {
    const cycleUs = msToMicros(this.config.cycleMs)
    this.startTimerUntil('cycle', (Math.floor(after / cycleUs) + 1) * cycleUs)
  }

  /** Drops the rumors that the site has lost interest in, and then pushes to or pulls from another site. */
  runCycle({ random }: On<'cycleTimeout'>) {
    if (this.isSpreadingRumors()) this.hot = this.hot.flatMap((rumor) => this.updateInterest(rumor, random) ?? [])
    const isPushing = this.config.exchange === 'push'
    if (isPushing && !this.isSpreadingRumors()) return
    if (this.members.length > 1) {
      const partner = this.pickPartner(random())
      if (isPushing) this.shareWith(partner)
      else this.send(partner, { type: 'pull' })
    }
    this.scheduleCycle(this.now + EARLY_US)
  }

  /** Picks a neighbor uniformly at random, in constant time. */
  private pickPartner(random: number) {
    const { self, members } = this
    const drawn = members[scaleToIntegerRange(sampleUniform(random, 'partner'), 0, members.length - 2)] ?? self
    return drawn === self ? (members.at(-1) ?? self) : drawn
  }

  onPull({ from }: On<'pull'>) {
    this.shareWith(from)
  }

  private shareWith(to: NodeId) {
    const names = this.hot.flatMap(({ name, isNew }) => (isNew ? [] : [name]))
    if (names.length === 0) return
    this.sentCount += names.length
    this.send(to, { type: 'share', names })
  }

  // Losing interest

  onFeedback({ message: { needed, needless } }: On<'feedback'>) {
    this.hot = this.hot.map((rumor) => {
      if (needed.includes(rumor.name)) return { ...rumor, feedback: 'needed' }
      return needless.includes(rumor.name) ? { ...rumor, feedback: rumor.feedback ?? 'needless' } : rumor
    })
  }

  /**
   * Returns a rumor for the next cycle, or undefined if the site stops spreading it. The counter is reset if any
   * recipient needed the update, and incremented if none did (footnote of Table 3).
   */
  private updateInterest(rumor: HotRumor, random: () => number): HotRumor | undefined {
    const { name } = rumor
    const { losesInterest, feedback, k } = this.config
    const next = { ...rumor, isNew: false, feedback: null }
    if (rumor.isNew) return next
    this.line('wasInfective')
    if (losesInterest === 'never' || (feedback && rumor.feedback === null)) return next
    if (feedback && rumor.feedback === 'needed') {
      this.line('wasNeeded')
      return { ...next, counter: 0 }
    }

    this.line('wasNeedless')
    if (losesInterest === 'coin') {
      if (!this.check('coin', sampleUniform(random(), `coin ${name}`) * k < 1, () => `${name}: k is ${k}`)) return next
      this.note('tossedOut', { name })
    } else {
      const counter = rumor.counter + 1
      if (!this.check('counter', counter >= k, () => `${name}: counter is ${counter}, k is ${k}`)) {
        return { ...next, counter }
      }
      this.note('countedOut', { name, counter })
    }
    return undefined
  }

  hasLostInterest() {
    return !this.isSpreadingRumors()
  }
}

const machine = setup(spec, Site).createMachine({
  id: 'site',
  initial: 'quiet',
  on: {
    start: { actions: 'startPulling' },
    cycleTimeout: { actions: 'runCycle' },
    share: { actions: 'onRumors' },
    request: { actions: 'onClientUpdate' },
    op: { actions: 'onOperatorUpdate' },
  },
  states: {
    /** The site is susceptible or removed for every update. */
    quiet: { always: { guard: 'isSpreadingRumors', target: 'infective' } },
    infective: {
      on: { pull: { actions: 'onPull' }, feedback: { actions: 'onFeedback' } },
      always: { guard: 'hasLostInterest', target: 'quiet' },
    },
  },
})

// The metrics of §1.4: residue, traffic and delay. There are no invariants, since a rumor may die out early.

interface SpreadStats {
  readonly sites: number
  readonly injectedAt: readonly (readonly [name: string, at: Micros])[]
  /** The number of rumors known, summed over all sites. `hot` counts those that are still being spread. */
  readonly known: number
  readonly hot: number
  readonly sent: number
  /** The number of times that any site learned a new rumor. */
  readonly arrivals: number
  readonly totalCycles: number
  readonly maxCycles: number
}

const EMPTY_STATS = { injectedAt: [], known: 0, hot: 0, sent: 0, arrivals: 0, totalCycles: 0, maxCycles: 0 }

function recordArrival(stats: SpreadStats, name: string, at: Micros, cycle: Micros): SpreadStats {
  const since = stats.injectedAt.find(([other]) => other === name)?.[1]
  const cycles = (at - (since ?? at)) / cycle
  return {
    ...stats,
    injectedAt: since === undefined ? [...stats.injectedAt, [name, at]] : stats.injectedAt,
    arrivals: stats.arrivals + 1,
    totalCycles: stats.totalCycles + cycles,
    maxCycles: Math.max(stats.maxCycles, cycles),
  }
}

const countPairs = ({ sites, injectedAt }: SpreadStats): number => sites * injectedAt.length

const isSpreading = (stats: SpreadStats): boolean => stats.hot > 0 && stats.known < countPairs(stats)

/** Builds a metric on the spread of rumors. `lowerBound` must return `null` once the value is final. */
const createSpreadMetric = (
  id: string,
  title: string,
  unit: string,
  read: (stats: SpreadStats) => number,
  lowerBound: (stats: SpreadStats) => number | null,
): Metric<SpreadStats, State> => ({
  id,
  title,
  unit,
  start: (sites) => ({ ...EMPTY_STATS, sites: sites.length }),
  step(stats, { at }, { context: before }, { context: after }, config) {
    const known = after.disk.known.length - before.disk.known.length
    const hot = after.hot.length - before.hot.length
    // A crash resets the site's counter, which must not reduce the total.
    const sent = Math.max(0, after.sentCount - before.sentCount)
    if (known === 0 && hot === 0 && sent === 0) return stats
    const cycle = msToMicros((config as Config).cycleMs)
    return after.disk.known
      .slice(before.disk.known.length)
      .reduce((next, name) => recordArrival(next, name, at, cycle), {
        ...stats,
        known: stats.known + known,
        hot: stats.hot + hot,
        sent: stats.sent + sent,
      })
  },
  value: (stats) => (stats.arrivals === 0 ? null : read(stats)),
  lowerBound,
})

const getTraffic = (stats: SpreadStats): number => stats.sent / countPairs(stats)
const getMeanDelay = ({ totalCycles, arrivals }: SpreadStats): number => totalCycles / arrivals

const metrics = [
  createSpreadMetric(
    'residuePct',
    'Residue (% of sites without the rumor)',
    '%',
    (stats) => (100 * (countPairs(stats) - stats.known)) / countPairs(stats),
    (stats) => (isSpreading(stats) ? 0 : null),
  ),
  createSpreadMetric('traffic', 'Traffic (average sends per site and rumor)', 'updates', getTraffic, (stats) =>
    stats.hot > 0 ? getTraffic(stats) : null,
  ),
  createSpreadMetric('meanDelayCycles', 'Average delay (cycles)', 'cycles', getMeanDelay, (stats) =>
    isSpreading(stats) ? 0 : null,
  ),
  createSpreadMetric(
    'lastDelayCycles',
    'Maximum delay (cycles)',
    'cycles',
    ({ maxCycles }) => maxCycles,
    (stats) => (isSpreading(stats) ? stats.maxCycles : null),
  ),
]

function view({ context: { disk, hot } }: NodeState<State>): NodeRoleDisplay {
  if (disk.known.length === 0) return { kind: 'other', label: 'susceptible', timer: 'cycle' }
  const label = hot.length > 0 ? `infective (${hot.length})` : `removed (${disk.known.length})`
  return { kind: 'other', label, tint: hot.length > 0 ? 'active' : 'done', timer: 'cycle' }
}

function visuals({ context: { disk, hot } }: NodeState<State>): readonly ProtocolVisual[] {
  const toItem = (name: string): CollectionItem => {
    const isHot = hot.some((rumor) => rumor.name === name)
    const status = isHot ? 'and is spreading it (infective)' : 'but no longer spreads it (removed)'
    const description = `This site knows the rumor ${name} ${status}.`
    return { at: name, text: name, ...(isHot && { state: 'open' }), description }
  }
  return [createRowVisual('known', 'Known rumors', disk.known.map(toItem))]
}

/**
 * Rumor mongering (Demers et al. 1987, "Epidemic Algorithms for Replicated Database Maintenance", §1.4). If sites
 * never lose interest, updates spread as in anti-entropy (§1.3). An update is only a name, and never replaces another.
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'epidemic',
  version: 1,
  title: 'Rumor mongering',
  idLabels: { states: { quiet: 'not infective' } },
  operations: [
    {
      op: 'tell',
      label: 'Send a rumor',
      by: 'client',
      takes: ['key'],
      defaults: { key: DEFAULT_RUMOR },
      template: 'spread {key}',
    },
    {
      op: 'plant',
      label: 'Inject a rumor',
      by: 'operator',
      takes: ['key'],
      defaults: { key: DEFAULT_RUMOR },
      template: 'spread {key}',
    },
  ],
  invariants: [],
  metrics,
  estimateStepCost: ({ context }: NodeState<State>) => 1 + context.disk.known.length / 10,
  usesLink: () => false,
  view,
  visuals,
  replicates: false,
  whenDiskIsFull: 'refuse',
})

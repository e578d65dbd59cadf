import { buildXStateMachine, type StatechartAction } from '../statechart/xstate-machine.ts'

// A Raft-like statechart with no-op actions, for measuring the overhead of stepping alone.

export interface BenchmarkContext {
  readonly term: number
  readonly votedFor: string | null
  readonly votes: number
  readonly log: readonly string[]
  readonly commitIndex: number
  readonly leader: string | null
}

const TYPES = [
  'start',
  'electionTimeout',
  'heartbeatTimeout',
  'preVote',
  'requestVote',
  'vote',
  'appendEntries',
  'appendReply',
  'op',
] as const

interface BenchmarkEvent {
  readonly type: (typeof TYPES)[number]
  readonly term: number
  readonly votes: number
}

interface Send {
  readonly type: 'send'
  readonly params: { readonly to: string }
}

interface Decision {
  readonly patch?: Partial<BenchmarkContext>
  readonly effects?: readonly Send[]
}

const NO_CHANGE: Decision = {}
const onStart = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onElectionTimeout = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onHeartbeatTimeout = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onPreVote = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onRequestVote = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onVote = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onAppendEntries = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onAppendReply = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE
const onOp = (_context: BenchmarkContext, _event: BenchmarkEvent) => NO_CHANGE

const hasQuorum = (context: BenchmarkContext, event: BenchmarkEvent) => event.votes > context.votes
const isNewer = (context: BenchmarkContext, event: BenchmarkEvent) => event.term > context.term
const isStale = (context: BenchmarkContext, event: BenchmarkEvent) => event.term < context.term

const toAction =
  (rule: (context: BenchmarkContext, event: BenchmarkEvent) => Decision): StatechartAction =>
  (context, event, api) => {
    const { patch, effects } = rule(context as BenchmarkContext, event as BenchmarkEvent)
    if (effects) api.emit(effects)
    return patch ? { ...context, ...patch } : context
  }

export const initialBenchmarkContext: BenchmarkContext = {
  term: 0,
  votedFor: null,
  votes: 0,
  log: [],
  commitIndex: 0,
  leader: null,
}

export const benchmarkStatechart = buildXStateMachine(
  {
    id: 'toggle',
    initial: 'booting',
    on: {
      requestVote: [
        { guard: 'isStale', actions: 'requestVote' },
        { guard: 'isNewer', target: '.follower', actions: 'requestVote' },
      ],
    },
    states: {
      booting: { on: { start: { target: 'follower', actions: 'start' } } },
      follower: {
        on: {
          electionTimeout: { target: 'preCandidate', actions: 'electionTimeout' },
          appendEntries: { actions: 'appendEntries' },
        },
      },
      preCandidate: {
        on: {
          electionTimeout: { actions: 'electionTimeout' },
          preVote: { guard: 'hasQuorum', target: 'candidate', actions: 'preVote' },
          appendEntries: { target: 'follower', actions: 'appendEntries' },
        },
      },
      candidate: {
        on: {
          electionTimeout: { target: 'preCandidate', actions: 'electionTimeout' },
          vote: { guard: 'hasQuorum', target: 'leader', actions: 'vote' },
          appendEntries: { target: 'follower', actions: 'appendEntries' },
        },
      },
      leader: {
        on: {
          heartbeatTimeout: { actions: 'heartbeatTimeout' },
          appendReply: { actions: 'appendReply' },
          appendEntries: [
            { guard: 'isStale', actions: 'appendEntries' },
            { guard: 'isNewer', target: 'follower', actions: 'appendEntries' },
          ],
          op: { actions: 'op' },
        },
      },
    },
  },
  {
    start: toAction(onStart),
    electionTimeout: toAction(onElectionTimeout),
    heartbeatTimeout: toAction(onHeartbeatTimeout),
    preVote: toAction(onPreVote),
    requestVote: toAction(onRequestVote),
    vote: toAction(onVote),
    appendEntries: toAction(onAppendEntries),
    appendReply: toAction(onAppendReply),
    op: toAction(onOp),
  },
  { hasQuorum, isNewer, isStale } as never,
)

export interface BenchmarkState {
  readonly value: 'booting' | 'follower' | 'preCandidate' | 'candidate' | 'leader'
  readonly context: BenchmarkContext
}

/** The next state and the effects, like the result of XState's `transition()`. */
type StepResult = readonly [BenchmarkState, readonly Send[]]

/** Steps a hand-written equivalent of `benchmarkStatechart`, as a baseline. */
export function stepHandwritten(state: BenchmarkState, event: BenchmarkEvent): StepResult {
  const { value, context } = state
  switch (value) {
    case 'booting':
      if (event.type === 'start') return transitionTo('follower', context, onStart(context, event))
      break

    case 'follower':
      switch (event.type) {
        case 'electionTimeout':
          return transitionTo('preCandidate', context, onElectionTimeout(context, event))
        case 'appendEntries':
          return transitionTo(value, context, onAppendEntries(context, event))
      }
      break

    case 'preCandidate':
      switch (event.type) {
        case 'electionTimeout':
          return transitionTo(value, context, onElectionTimeout(context, event))
        case 'preVote':
          if (hasQuorum(context, event)) return transitionTo('candidate', context, onPreVote(context, event))
          break
        case 'appendEntries':
          return transitionTo('follower', context, onAppendEntries(context, event))
      }
      break

    case 'candidate':
      switch (event.type) {
        case 'electionTimeout':
          return transitionTo('preCandidate', context, onElectionTimeout(context, event))
        case 'vote':
          if (hasQuorum(context, event)) return transitionTo('leader', context, onVote(context, event))
          break
        case 'appendEntries':
          return transitionTo('follower', context, onAppendEntries(context, event))
      }
      break

    case 'leader':
      switch (event.type) {
        case 'heartbeatTimeout':
          return transitionTo(value, context, onHeartbeatTimeout(context, event))
        case 'appendReply':
          return transitionTo(value, context, onAppendReply(context, event))
        case 'appendEntries':
          if (isStale(context, event)) return transitionTo(value, context, onAppendEntries(context, event))
          if (isNewer(context, event)) return transitionTo('follower', context, onAppendEntries(context, event))
          break
        case 'op':
          return transitionTo(value, context, onOp(context, event))
      }
  }

  if (event.type === 'requestVote') {
    if (isStale(context, event)) return transitionTo(value, context, onRequestVote(context, event))
    if (isNewer(context, event)) return transitionTo('follower', context, onRequestVote(context, event))
  }
  return [state, []]
}

function transitionTo(value: BenchmarkState['value'], context: BenchmarkContext, decision: Decision): StepResult {
  const { patch, effects = [] } = decision
  return [{ value, context: patch ? { ...context, ...patch } : context }, effects]
}

export function createBenchmarkEvents(count: number): BenchmarkEvent[] {
  const events: BenchmarkEvent[] = []
  let lcgState = 1
  for (let i = 0; i < count; i++) {
    lcgState = (Math.imul(lcgState, 1_664_525) + 1_013_904_223) >>> 0
    events.push({ type: TYPES[Math.floor((lcgState / 4_294_967_296) * TYPES.length)] ?? 'op', term: 1, votes: 1 })
  }
  return events
}

import {
  chunkedListSlice,
  countWithNoun,
  emptyChunkedList,
  plural,
  type ConfigOf,
  type defaultClientSpec,
  type ExplorationSpec,
  type OutcomeInput,
} from '#kit'
import { trackTransfers, type Transfers, type TransferState } from '../invariants.ts'
import type { Config } from '../spec.ts'
import { getVoting, type State } from '../two-phase.ts'

type Settings = Config & ConfigOf<typeof defaultClientSpec>
type Input = OutcomeInput<State, Transfers, Settings>

const BLOCKED = 'A bank is blocked'

const isCommitted = ({ ackedBy }: TransferState): boolean => ackedBy !== undefined

const isAborted = ({ aborted }: TransferState): boolean => aborted.length > 0

const isUndecided = (server: State): boolean => server.disk.prepared !== null || getVoting(server) !== null

const hasDecided = ({ disk }: State): boolean => disk.outcomes.length > 0

/** Returns true if a bank is in doubt, and no number of timeouts can change that while the crashed servers are down. */
function isBlocked({ disk: { prepared } }: State, running: readonly State[], { askOthers, rules }: Config): boolean {
  if (!prepared || !rules['yes-is-binding']) return false
  const canAnswer = ({ kind, self, disk }: State) =>
    kind === 'coordinator' || (askOthers && prepared.others.includes(self) && disk.prepared?.txn !== prepared.txn)
  return !running.some(canAnswer)
}

function describeDecisions(transfers: readonly TransferState[]): string {
  const commits = transfers.filter(isCommitted).length
  const aborts = transfers.filter(isAborted).length
  if (commits + aborts === 0) return 'No bank commits or aborts'
  if (commits + aborts === 1)
    return `${transfers.length === 1 ? 'The' : 'One'} transaction ${commits ? 'commits' : 'aborts'}`
  const subject = countWithNoun(commits || aborts, 'transaction')
  if (commits === 0) return `${subject} abort`
  const rest = aborts > 0 ? ` and ${aborts} ${plural(aborts, 'aborts', 'abort')}` : ''
  return `${subject} ${plural(commits, 'commits', 'commit')}${rest}`
}

function describeEnd({ servers, history, config }: Input): string {
  const running = servers.flatMap(({ up, context }) => (up === 'down' ? [] : context))
  if (running.some((server) => isBlocked(server, running, config))) return BLOCKED
  if (running.some(isUndecided)) return 'A server still waits for its timeout'
  return describeDecisions(chunkedListSlice(history))
}

/** The coordinator's decision does not settle the outcome, because a crash can still block a bank. */
function findDecision({ servers, inFlight, hasRequestsLeft, history, config }: Input): string | undefined {
  const transfers = chunkedListSlice(history)
  const commits = transfers.filter(isCommitted)
  if (commits.some(isAborted)) return 'A bank aborts a committed transaction'
  const mayPrepare =
    hasRequestsLeft ||
    config.clientRetries > 0 ||
    inFlight.some(({ message }) => ['request', 'redirect', 'prepare'].includes(message.type))
  const isApplied = commits.every(({ banks, committed }) => committed.length === banks.length)
  const isSettled = !mayPrepare && isApplied && !servers.some(({ context }) => isUndecided(context))
  return isSettled ? describeDecisions(transfers) : undefined
}

export const exploration: ExplorationSpec<State, Transfers, Settings> = {
  whyUnsupported: ({ algorithm }) => algorithm === 'three-phase' && 'three-phase commit depends on time',
  timers: ['votes', 'doubt', 'resend', 'request'],
  bounds: { timeouts: 1, crashes: 1 },
  history: {
    id: 'transfers',
    start: emptyChunkedList,
    step: (transfers, _event, before, after) =>
      after.role === 'client' ? transfers : trackTransfers(transfers, before.context, after.context, false).transfers,
  },
  blockedOutcome: BLOCKED,
  risk: {
    checks: ['all-or-nothing', 'acked-transfers-survive', 'validity'],
    isPresent: (servers) => servers.some(({ context }) => isUndecided(context) || hasDecided(context)),
  },
  findDecision,
  describeEnd,
}

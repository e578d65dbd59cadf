import type { NodeId } from '../../../../core/engine/protocol.ts'

/** The messages, state and notes that three-phase commit adds to two-phase commit. */

export const THREE_PHASE_MODE_CONDITION = { algorithm: ['three-phase'] } as const

/** A participant's state between uncertain and decided. `pre-aborted` exists only with majority termination. */
export type PreCommitOrAbortState = 'pre-committed' | 'pre-aborted'
export type ThreePhaseParticipantState = 'uncertain' | PreCommitOrAbortState | 'committed' | 'aborted'

export type ThreePhaseCommitMessage =
  | { readonly type: 'preCommit'; readonly txn: number }
  | { readonly type: 'preAbort'; readonly txn: number }
  | { readonly type: 'ack'; readonly txn: number; readonly state: PreCommitOrAbortState }
  | { readonly type: 'stateRequest'; readonly txn: number }
  | { readonly type: 'stateReport'; readonly txn: number; readonly state: ThreePhaseParticipantState }

/** An undecided participant's view of the termination protocol. */
export interface TerminationProtocolState {
  /** The node that the participant regards as the coordinator. */
  readonly coordinator: NodeId
  /** On a new coordinator, the states that the other participants have reported or acknowledged. */
  readonly states: Readonly<Record<NodeId, ThreePhaseParticipantState>>
  /** On a new coordinator, the state that it has asked the uncertain participants to enter. */
  readonly target?: PreCommitOrAbortState
}

export const threePhaseNoteTemplates = {
  // Coordinator
  preCommits: '{node} has received yes votes from all {votes} participants, so it sends PRE-COMMIT for T{txn}.',
  commitsAcked: '{node} has received an ACK from every participant, so it commits T{txn}.',
  commitsUnacked: '{node} times out waiting for an ACK from {banks}. It assumes a crash and commits T{txn}.',
  commitsOnMajority:
    '{node} times out with ACKs from {acks} of {size} participants, which is a majority, so it commits T{txn}.',
  commitsEarly: '{node} commits T{txn} without waiting for the ACKs.',
  asksAfterAcks:
    '{node} times out with ACKs from only {acks} of {size} participants, which is not a majority. It asks them for the decision on T{txn}.',
  asksAfterRestart:
    '{node} restarts and finds that it sent PRE-COMMIT for T{txn}. The participants may have decided either way, so it asks them.',
  learnsDecision: '{node} learns from {from} that T{txn} is {outcome}.',
  commitsAfterTotalFailure:
    'Every participant has restarted without a decision on T{txn}, so none can have aborted it. {node} commits T{txn}.',

  // Participant
  entersPreDecision: '{node} is now {state} for T{txn} and sends an ACK to {from}.',
  expectsTakeover:
    '{node} times out waiting for {coordinator}. It expects {next}, the next participant in order, to take over T{txn}.',
  abortsUnprepared: '{node} has not voted on T{txn}, so it aborts T{txn}.',
  rejoins: '{node} restarts and finds on disk that it is {state} for T{txn}.',

  // New coordinator
  takesOver:
    '{node} has no decision on T{txn} and times out. It is {node}’s turn, so it acts as the coordinator and collects the states.',
  adoptsDecision: '{node} has the states {states}. A participant has {outcome} T{txn}, so {node} does the same.',
  terminatesUncertain:
    '{node} has the states {states}. No participant that it reached is pre-committed, so it aborts T{txn}.',
  continuesCommit:
    '{node} has the states {states}. A participant is pre-committed, so {node} pre-commits any that are uncertain.',
  continuesAbort:
    '{node} has the states {states}. None is pre-committed, or too few can be, so {node} pre-aborts any that are uncertain.',
  terminates: '{node} knows that {count} of {size} participants are {state}, so T{txn} is {outcome}.',
  lacksMajority:
    '{node} has the states {states}. That is too few of the {size} participants to decide T{txn}, so {node} is blocked.',
} as const

import type { PseudocodeLineEvaluation, PseudocodeHandledEvent } from '../../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../../core/protocol-kit/read-step-effects.ts'
import type { TwoPhaseCommitServer, TwoPhaseConfig, TwoPhaseInputEvent } from '../definitions.ts'
import { getNextTxnCoordinator } from './participant-rules.ts'

const only = 'only:algorithm=three-phase'

export const threePhaseCommitPseudocode = `# Phase 2: pre-commit
coordinator, on a vote                            @ do:recordYesVote | do:sendPreCommits | do:abortOnNoVote ${only}
  if all participants have voted yes              @ eval:allVotedYes
    log and send PRE-COMMIT to all
  if the vote is no, send Abort to all            @ do:abortOnNoVote
coordinator, on vote timeout, send Abort to all   @ do:abortOnVoteTimeout eval:missingVotes ${only}
participant, on PRE-COMMIT                        @ on:preCommit do:acceptPreCommitOrPreAbort ${only}
  become pre-committed, send ACK

# Phase 3: commit
coordinator, after PRE-COMMIT                     @ on:ack do:recordRespondingParticipant | do:commitAfterPreCommitAcks | do:commitOnAckTimeout | do:noteTooFewPreCommitAcks ${only}
  wait for all ACKs or the timeout                @ eval:acks rule:wait-for-acks
  if no majority has sent an ACK, ask the participants for the decision   @ do:noteTooFewPreCommitAcks only:requireMajority
  commit: send Commit to all, OK to the client    @ do:commitAfterPreCommitAcks | do:commitOnAckTimeout
participant, on the decision                      @ do:applyGlobalDecision ${only}
  on Commit, apply the change, send Ack           @ note:obeysCommit eval:applied
  on Abort, discard the change                    @ note:obeysAbort
  log the outcome, unlock the account

# Termination protocol
undecided participant, on timeout                 @ do:waitForNextTxnCoordinator | do:requestParticipantStates ${only}
  if it is next in order, become the coordinator, ask all for their state   @ eval:isNext
  otherwise wait for the next participant         @ do:waitForNextTxnCoordinator
participant, on a state request                   @ on:stateRequest send:stateReport ${only}
  if it has not voted, abort                      @ note:abortsUnprepared
  reply with its state
new coordinator, record a state or an ACK         @ do:recordParticipantState ${only}
with all states, or on timeout                    @ eval:states ${only}
  if any aborted, abort                           @ if:hasAbortedParticipant
  else if any committed, commit                   @ if:hasCommittedParticipant
  else if no majority replied, block              @ if:lacksParticipantMajority only:requireMajority
  else if any is pre-committed, send PRE-COMMIT to the uncertain ones   @ do:preCommitUncertainParticipants only:!requireMajority
  else all are uncertain: abort                   @ do:abortBecauseAllUncertain only:!requireMajority
  else if any is pre-committed, and a majority is pre-committed or uncertain, send PRE-COMMIT   @ do:preCommitUncertainParticipants only:requireMajority
  else if at least half are pre-aborted or uncertain, send PRE-ABORT; else block   @ else:canAbortWithoutPreAbort only:requireMajority
uncertain participant, on PRE-ABORT, become pre-aborted, send ACK   @ on:preAbort do:acceptPreCommitOrPreAbort ${only} only:requireMajority
with all ACKs, or on timeout                      @ do:decideAfterTerminationAcks | else:hasTerminationAckQuorum ${only}
  commit, send Commit to all                      @ eval:quorum only:!requireMajority
  commit if a majority is pre-committed, abort if at least half are pre-aborted   @ do:decideAfterTerminationAcks eval:quorum only:requireMajority
  otherwise block                                 @ else:hasTerminationAckQuorum only:requireMajority`

export const threePhaseRecoveryPseudocode = `coordinator, after a restart with PRE-COMMIT logged or without enough ACKs   @ do:askParticipantsForDecision | do:adoptParticipantDecision | on:inquiry do:recordRespondingParticipant ${only}
  ask the participants for the decision           @ do:askParticipantsForDecision
  adopt the decision that one reports             @ do:adoptParticipantDecision
  commit if all have restarted without a decision @ do:commitAfterTotalFailure only:!requireMajority
participant, after a restart with a yes vote on disk, ask all for the decision and stay out of the termination protocol   @ do:recoverInDoubtParticipant | do:handleInDoubtTimeout ${only} only:!requireMajority
participant, on restart, resume in the logged state   @ do:rejoinUndecidedTxn ${only} only:requireMajority
on a decision request, reply if the decision is known; a node with no record of the transaction aborts it   @ on:inquiry send:verdict ${only}`

type Step = PseudocodeHandledEvent<TwoPhaseCommitServer, TwoPhaseInputEvent>

export const threePhasePseudocodeEvaluators = {
  acks({ before: { voting, responders = [] }, event }: Step) {
    const acked = new Set([...responders, ...(event.type === 'ack' ? [event.from] : [])])
    return `ACKs: ${acked.size} of ${voting?.legs.length}${event.type === 'votesTimeout' ? ' at the timeout' : ''}`
  },
  isNext: ({ before, node, has }: Step): PseudocodeLineEvaluation => [
    has('do:requestParticipantStates'),
    before.termination?.coordinator === node ? `${node} tries again` : `${getNextTxnCoordinator(before)} is next`,
  ],
  states(step: Step) {
    const names = ['adoptsDecision', 'terminatesUncertain', 'continuesCommit', 'continuesAbort', 'lacksMajority']
    const states = getNotesEmittedInStep(step, ...names)[0]?.['states']
    return states !== undefined && !step.has('else:hasTerminationAckQuorum') && String(states)
  },
  quorum(step: Step) {
    const [values] = getNotesEmittedInStep(step, 'terminates')
    return values !== undefined && `${values['state']}: ${values['count']} of ${values['size']}`
  },
}

export const getThreePhaseSystemModel = ({ requireMajority }: TwoPhaseConfig) =>
  requireMajority
    ? {
        timing: 'asynchronous',
        links: 'may lose, duplicate and reorder messages',
        failures: 'crash-recovery; a participant without a majority can block',
      }
    : {
        timing: 'synchronous; a timeout proves a crash',
        links: 'reliable; no partitions',
        failures: 'crashes; a restarted node must ask for the decision',
      }

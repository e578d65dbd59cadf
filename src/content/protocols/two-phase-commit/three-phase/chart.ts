/** The top-level states of three-phase commit. Voting and the decision messages are those of two-phase commit. */

export const threePhaseCoordinatorChart = {
  initial: 'idle',
  on: {
    request: { actions: 'handleBankTransferRequest' },
    done: { actions: 'recordCommitAck' },
    inquiry: { actions: 'answerOutcomeInquiry' },
    resendTimeout: { actions: 'resendUnackedCommits' },
  },
  states: {
    idle: { always: { guard: 'hasQueuedBankTransfer', target: 'voting', actions: 'startCommitVoting' } },
    voting: {
      on: {
        vote: [
          { guard: 'isNoVote', target: 'idle', actions: 'abortOnNoVote' },
          { guard: 'isLastYesVote', target: 'preCommitted', actions: 'sendPreCommits' },
          { guard: 'isVoteForCurrentTxn', actions: 'recordYesVote' },
        ],
        votesTimeout: { target: 'idle', actions: 'abortOnVoteTimeout' },
      },
    },
    preCommitted: {
      always: { guard: 'hasEnoughPreCommitAcks', target: 'idle', actions: 'commitAfterPreCommitAcks' },
      on: {
        ack: { guard: 'isForUndecidedTxn', actions: 'recordRespondingParticipant' },
        votesTimeout: [
          { guard: 'canCommitOnTimeout', target: 'idle', actions: 'commitOnAckTimeout' },
          { target: 'asking', actions: 'noteTooFewPreCommitAcks' },
        ],
      },
    },
    asking: {
      entry: 'askParticipantsForDecision',
      exit: 'stopDecisionInquiryTimer',
      always: { guard: 'haveAllParticipantsResponded', target: 'idle', actions: 'commitAfterTotalFailure' },
      on: {
        verdict: { guard: 'isForUndecidedTxn', target: 'idle', actions: 'adoptParticipantDecision' },
        inquiry: { guard: 'isForUndecidedTxn', actions: 'recordRespondingParticipant' },
        doubtTimeout: { actions: 'askParticipantsForDecision' },
      },
    },
  },
} as const

const whileLocked = {
  verdict: { guard: 'isForPreparedTxn', target: 'free', actions: 'applyGlobalDecision' },
  request: { actions: 'blockReadUntilDecision' },
} as const

const block = { target: '#waiting', actions: 'blockTxnWithoutMajority' } as const

/** The termination protocol, on the participant whose turn it is. */
const newCoordinatorState = {
  initial: 'collecting',
  exit: 'stopParticipantReplyTimer',
  states: {
    collecting: {
      entry: 'requestParticipantStates',
      always: { guard: 'hasAllParticipantStates', target: 'deciding' },
      on: { stateReport: { actions: 'recordParticipantState' }, votesTimeout: { target: 'deciding' } },
    },
    deciding: {
      always: [
        { guard: 'hasAbortedParticipant', target: '#free', actions: 'adoptReportedDecision' },
        { guard: 'hasCommittedParticipant', target: '#free', actions: 'adoptReportedDecision' },
        { guard: 'lacksParticipantMajority', ...block },
        { guard: 'canPreCommit', target: 'awaitingAcks', actions: 'preCommitUncertainParticipants' },
        { guard: 'canAbortWithoutPreAbort', target: '#free', actions: 'abortBecauseAllUncertain' },
        { guard: 'canPreAbort', target: 'awaitingAcks', actions: 'preAbortUncertainParticipants' },
        block,
      ],
    },
    awaitingAcks: {
      always: { guard: 'hasAllTerminationAcks', target: '#free', actions: 'decideAfterTerminationAcks' },
      on: {
        ack: { actions: 'recordParticipantState' },
        votesTimeout: [
          { guard: 'hasTerminationAckQuorum', target: '#free', actions: 'decideAfterTerminationAcks' },
          block,
        ],
      },
    },
  },
} as const

export const threePhaseParticipantChart = {
  initial: 'free',
  on: {
    prepare: { actions: 'voteNo' },
    verdict: { actions: 'handleLateTxnDecision' },
    inquiry: { actions: 'answerPeerOutcomeInquiry' },
    stateRequest: { actions: 'replyWithTxnDecision' },
  },
  states: {
    free: {
      id: 'free',
      on: {
        prepare: { guard: 'canVoteYes', target: 'undecided', actions: ['voteYes', 'followOriginalCoordinator'] },
        request: { actions: 'serveBalanceRead' },
      },
    },
    undecided: {
      initial: 'waiting',
      on: {
        ...whileLocked,
        preCommit: { guard: 'canAcceptPreDecision', actions: 'acceptPreCommitOrPreAbort' },
        preAbort: { guard: 'canAcceptPreDecision', actions: 'acceptPreCommitOrPreAbort' },
        stateRequest: { guard: 'isForPreparedTxn', actions: 'replyWithUndecidedTxnState' },
      },
      states: {
        waiting: {
          id: 'waiting',
          initial: 'uncertain',
          on: {
            doubtTimeout: [
              { guard: 'isNextCoordinator', target: 'newCoordinator' },
              { actions: 'waitForNextTxnCoordinator' },
            ],
          },
          states: {
            uncertain: {
              always: [
                { guard: 'isPreCommitted', target: 'preCommitted' },
                { guard: 'isPreAborted', target: 'preAborted' },
              ],
            },
            preCommitted: {},
            preAborted: {},
          },
        },
        newCoordinator: newCoordinatorState,
      },
    },
    recovering: { on: { ...whileLocked, doubtTimeout: { actions: 'handleInDoubtTimeout' } } },
  },
} as const

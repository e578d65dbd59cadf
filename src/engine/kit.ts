/**
 * `#kit`: everything that a protocol's folder imports from the rest of Faultline. The declarations have the doc comments.
 * A helper that only one protocol needs belongs in that protocol's folder.
 */

// Defining a protocol. Start here.
export {
  defineSpec,
  message,
  type ConfigOf,
  type EventOf,
  type MessageKind,
  type MessageOf,
} from '#core/protocol-kit/spec.ts'
export type { NoteNameOf, Pseudocode, Scenario } from '#core/protocol-kit/note-names.ts'
export { bootNode, ProtocolNode, setup, type Machine, type StateOf } from '#core/protocol-kit/node.ts'
export { defineProtocol, serverOnlyInvariant, serverOnlyMetric } from '#core/protocol-kit/definition.ts'
export { createNodeKind } from '#core/protocol-kit/node-kind.ts'
export {
  microsToMs,
  msToMicros,
  type Config,
  type EngineEffect,
  type HandledNodeEvent,
  type Invariant,
  type InvariantViolation,
  type Message,
  type Metric,
  type Micros,
  type NodeBootInfo,
  type NodeId,
  type NodeKind,
  type NodeRoleDisplay,
  type NodeState,
  type NoteSignificance,
  type Op,
  type OpOutcome,
  type ReplicaChange,
  type ReplicaEntry,
  type RunStepReducer,
  type SendMessageParams,
  type ViolationHalf,
  type Value,
} from '#core/engine/protocol.ts'
export {
  appliesWithSettings,
  UNKNOWN_REASON,
  type Disclaimer,
  type DisplayNamesById,
  type InvalidKnobReason,
  type RunSetup,
  type ViolatingRequest,
} from '#core/engine/protocol/settings.ts'
export type { RoundSchedule, SystemAssumptions, WorkloadGenerator } from '#core/engine/protocol/system-model.ts'
export type { Cluster, MembershipChange, MembershipSpec, MembershipStep } from '#core/engine/protocol/membership.ts'
export type { AssumptionMonitor } from '#core/engine/protocol/assumption-monitor.ts'
export {
  DEFAULT_TOLERATED_FAULTS,
  DELAY_ONLY_FAULTS,
  getLeaseDriftBoundPpm,
} from '#core/protocol-kit/tolerated-faults.ts'

// Clients and their operations
export {
  labelClientMessage,
  type ClientRequestMessage,
  type ClientResponseMessage,
  type ClientServerMessage,
  type RedirectMessage,
} from '#core/protocol-kit/client-messages.ts'
export {
  defaultClientSpec,
  getClientRoleDisplay,
  type DefaultClientHooks,
  type DefaultClientState,
} from '#core/protocol-kit/default-client.ts'
export { defineWriteAndRead } from '#core/protocol-kit/operations.ts'
export { unjoinedRoleDisplay } from '#core/protocol-kit/unjoined-node.ts'
export { matchesRowPredicate, parseRowPredicate, type RowPredicate } from '#core/engine/protocol/row-predicate.ts'

// Parts of algorithms
export {
  getEvenClusterWarnings,
  getOtherMembers,
  highestReachedByMajority,
  indexOfMember,
  majorityOf,
  type ClusterMember,
} from '#core/protocol-kit/quorum.ts'
export { REPEATED_VOTE_SENTENCES, VotingNode } from '#core/protocol-kit/voting-node.ts'
export { createLogReplicaAccessors, findFirstCommitChange, findFirstLogChange } from '#core/protocol-kit/log-replica.ts'
export {
  appendStep,
  endWait,
  getScheduleLocks,
  MAX_SCHEDULE_TXNS,
  type LockingStep,
} from '#core/protocol-kit/schedule-steps.ts'
export type {
  ByzantineCapabilities,
  ByzantineKnowledge,
  ByzantineStep,
  ByzantineStrategy,
  ForgeableFieldTypes,
  ForgeableMessageField,
  ForgeableMessageSpec,
  ForgedFieldValue,
  ForgedMessageFields,
} from '#core/engine/byzantine/types.ts'
export {
  monotonicToTrueTime,
  monotonicToWallTime,
  readMonotonicClock,
  readWallClock,
  restoreNodeClock,
} from '#core/engine/nodes/clock.ts'
export {
  chunkedListAt,
  chunkedListLast,
  chunkedListPush,
  chunkedListReplace,
  chunkedListSharedLength,
  chunkedListSlice,
  chunkedListTruncate,
  emptyChunkedList,
  toChunkedList,
  type ChunkedList,
} from '#core/engine/primitives/chunked-list.ts'
export { createKeyedRng } from '#core/engine/primitives/keyed-rng.ts'
export {
  hashId,
  hashRngKeyPrefix,
  pickRandom,
  randomFromKeyPrefix,
  sampleExponential,
  sampleUniform,
  sampleUniformPerId,
  scaleToIntegerRange,
} from '#core/engine/primitives/random.ts'

// Invariants, metrics and Explore
export { always } from '#core/protocol-kit/always.ts'
export { getMessagesSentInStep, getNotesEmittedInStep } from '#core/protocol-kit/step-effects.ts'
export { conditionalInvariant } from '#core/protocol-kit/conditional-invariant.ts'
export {
  agreementInvariant,
  firstDecisionMetrics,
  parseConsensusInputs,
  terminationInvariant,
  validateConsensusInputs,
  validityInvariant,
} from '#core/protocol-kit/consensus.ts'
export { electionSafetyInvariant } from '#core/protocol-kit/election-safety.ts'
export {
  happenedBefore,
  recordCausalEvent,
  type CausalEvent,
  type LatestEventByNode,
} from '#core/protocol-kit/happened-before.ts'
export { counterMetric } from '#core/protocol-kit/counter-metric.ts'
export { falseSuspicionMetric, pausedTimeMetric } from '#core/protocol-kit/failure-detection-metrics.ts'
export type { ExplorationSpec, OutcomeInput } from '#core/engine/protocol/exploration.ts'

// Scenarios and runs
export { isRecord } from '#core/engine/scenario/errors.ts'
export { untrustedInputLimits } from '#core/engine/scenario/input-limits.ts'
export { boundedListSchema, shortListSchema } from '#core/engine/scenario/schema-primitives.ts'
export type { NetworkLinkSpec, NetworkSpec, ScenarioNodeSpec, WorkloadOpSpec } from '#core/engine/scenario/schema.ts'
export { isFault, isRepair, type Intervention } from '#core/engine/faults/interventions.ts'
export type { FigureInput, InFlightMessage, NodeSnapshot, OperationRecord, WorldSnapshot } from '#core/engine/world.ts'
export {
  getNoteNames,
  isNote,
  type ByNote,
  type NoteEvent,
  type TraceEvent,
  type TraceEventOf,
} from '#core/engine/trace.ts'
export { areConnected, getReachableNodes } from '#core/engine/network/reachability.ts'
export { createTraceReducer } from '#core/protocol-kit/trace-reducer.ts'
export { createEventIndex, createNoteIndex } from '#core/protocol-kit/event-index.ts'

// Panels and figures
export {
  createRowVisual,
  type CollectionItem,
  type CollectionItemStatus,
  type LaneLabelSpec,
  type MessageLabel,
  type ProtocolVisual,
} from '#core/engine/protocol/visuals.ts'
export type { PseudocodeHandledEvent } from '#core/engine/protocol/pseudocode.ts'
export type {
  LogMark,
  ManualDeliveryHint,
  ManualDeliveryHintInput,
  MessageCardField,
  MessageComplexity,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableGraph,
  StateTableInput,
  StateTableRow,
} from '#core/engine/protocol/state-tables.ts'
export type { Notation } from '#core/engine/protocol/notation.ts'
export { defineMessageCards, getServerRows, listLogIndexes, type TableColumn } from '#core/protocol-kit/panels.ts'
export { createCards, getDrawnServerIds } from '#core/protocol-kit/cards.ts'
export type { Card, CardCell, CardsFigure, Hop } from '#core/engine/protocol/figures/cards.ts'
export type {
  FlowArrow,
  FlowCard,
  FlowChart,
  FlowNode,
  FlowTask,
  NodeColumn,
  NodeFlow,
  TaskFlow,
} from '#core/engine/protocol/figures/flow.ts'
export type { Headline } from '#core/engine/protocol/figures/headline.ts'
export type { MatrixData, Probe, ProbeHop } from '#core/engine/protocol/figures/matrix.ts'
export type { RingArc, RingArrow, RingData, RingKey } from '#core/engine/protocol/figures/ring.ts'
export type { ScaleData, ScaleMove, ScaleTrack } from '#core/engine/protocol/figures/scale.ts'
export type { Digraph, DigraphEdge, Schedule, ScheduleColumn } from '#core/engine/protocol/figures/schedule.ts'
export type { MemberNote, OutlinedSet, SetLink, SetQueue, SetsFigureData } from '#core/engine/protocol/figures/sets.ts'
export type { Tree, TreeVertex } from '#core/engine/protocol/figures/tree.ts'

// The results of faults, for `results.ts`
export type {
  DelayedMessage,
  Finding,
  Illustration,
  NodeLabel,
  OwnFinding,
  Revision,
  Statement,
  UndeliveredMessage,
  Wording,
} from '#core/engine/protocol/results.ts'
export {
  definePremises,
  type LeaderAlgorithm,
  type ObservedRun,
  type ResultContext,
  type ResultRules,
} from '#core/protocol-kit/results/rules.ts'
export { findNewHarm } from '#core/protocol-kit/results/anyway.ts'
export {
  because,
  describeAmnesia,
  describeLoss,
  describeLossCause,
  describeObstacle,
  describeStopped,
  findMissing,
  findWiped,
  getObstacle,
  listObstacles,
  type Wait,
} from '#core/protocol-kit/results/causes.ts'
export {
  findNoServers,
  getDriftPpm,
  getNextActionTime,
  getRunningServers,
  getServer,
  getServerIds,
  getTarget,
  isClockFault,
} from '#core/protocol-kit/results/context.ts'
export { findDecisionResult } from '#core/protocol-kit/results/decision.ts'
export { findAwaited, illustrateMissingQuorum, illustrateWait } from '#core/protocol-kit/results/illustrations.ts'
export { findLongestLasting, findOnset } from '#core/protocol-kit/results/lasting.ts'
export { findResponse, getRunningLeaders } from '#core/protocol-kit/results/leader/algorithm.ts'
export { ifDecided, ifInTime, isRepeated } from '#core/protocol-kit/results/leader/losses.ts'
export {
  explainOtherValue,
  explainWithLeader,
  reviewWithLeader,
  withGuarantee,
} from '#core/protocol-kit/results/leader/rules.ts'
export { findFailingElections } from '#core/protocol-kit/results/leader/stalls.ts'
export {
  findNextArrival,
  getArrivals,
  getCopy,
  getDropped,
  getEvents,
  getField,
  getNewLosses,
} from '#core/protocol-kit/results/messages.ts'
export {
  aboutEvent,
  findNoteAtArrival,
  findNoteBeforeResult,
  getNewNotes,
  getNotesOfRequest,
  getNotesUntil,
  getPeer,
  getPeers,
  measureLateness,
} from '#core/protocol-kit/results/notes.ts'
export { describeMissingQuorum, describeQuorum, getRepliers, type Quorum } from '#core/protocol-kit/results/quorum.ts'
export {
  explainDelay,
  explainLostRequest,
  explainLostResponse,
  explainUnmetNeed,
  findUsualRequest,
  getEndOfWait,
  getRequestReceivers,
} from '#core/protocol-kit/results/requests.ts'
export { findNoteOnPath, getResponsePath } from '#core/protocol-kit/results/response-path.ts'
export {
  describeNoteTiming,
  describeTimeoutCause,
  describeTiming,
  formatTimingFault,
} from '#core/protocol-kit/results/timing.ts'
export {
  explainToleratedMessage,
  findNoteAtCopy,
  ifResent,
  isIdle,
  type MessageReasons,
} from '#core/protocol-kit/results/tolerance.ts'
export { explainRuleOff, explainUnsafeStep, findReadAt, type UnsafeSteps } from '#core/protocol-kit/results/unsafe.ts'

// Lists and text
export { findCycle, findCycleThroughEdge } from '#lib/cycles.ts'
export { countWithNoun, formatAll, formatFlatValue, joinWithAnd, plural } from '#lib/format-text.ts'
export { isSameJsonValue } from '#lib/json-equality.ts'
export { groupBy, isSameList, partitionPoint, sum } from '#lib/lists.ts'
export { createWeakCache, memoizeWeak } from '#lib/memoize.ts'
export { omit } from '#lib/omit.ts'
export { splitOneLineDiagram } from '#lib/one-line-diagram.ts'

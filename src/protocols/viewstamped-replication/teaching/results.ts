import {
  getNoteNames,
  majorityOf,
  plural,
  type ByNote,
  type Config,
  type Micros,
  type NodeId,
  type NodeState,
} from '#kit'
import {
  aboutEvent,
  because,
  definePremises,
  explainWithLeader,
  findFailingElections,
  getNextActionTime,
  getNotesUntil,
  getRequestReceivers,
  getRunningServers,
  ifDecided,
  ifInTime,
  ifResent,
  measureLateness,
  reviewWithLeader,
  withGuarantee,
  type LeaderAlgorithm,
  type OwnFinding,
  type Quorum,
  type ResultContext,
  type ResultRules,
  type Statement,
  type Wording,
} from '#result-kit'
import { getStatus, type NoteName, type State } from '../server.ts'

type Context = ResultContext<State, Config, NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    waiting: { 'startsRecovery|!recovers': ['node'] },
    startsView: { 'suspectsPrimary|abandonsView': ['view'] },
  }),
  question: ({ actionIsRepair }) =>
    actionIsRepair
      ? 'Do all replicas reach the same view and the same log?'
      : 'Can a majority commit operations, in this view or a new one?',

  clocks: ({ config }) =>
    withGuarantee(
      'replicas use clocks only for timeouts, so a wrong clock speed can start a view change',
      'but cannot corrupt the log',
      config.rules,
    ),

  find: (context) => [
    findStuckRecovery(context) ?? findFailingElections(context, describeViewstampedReplication(context)),
    findDelayedStep(context),
  ],

  review: (finding, context) => reviewWithLeader(finding, context, describeViewstampedReplication(context)),

  explain: (statement, context) =>
    explainLostWrite(statement, context) ??
    explainLostMajority(statement, context) ??
    explainStuckRequest(statement, context) ??
    explainWithLeader(statement, context, describeViewstampedReplication(context)),
}

const ATTEMPT_NOTES: readonly NoteName[] = ['suspectsPrimary', 'abandonsView', 'repeatsViewChange']
const SIGNALS = ['prepare', 'commit', 'startView']

const ifCommitted = ifDecided('commits', 'opNumber', 'a majority stores the operation without that backup')
const ifViewStarts = ifDecided('startsView', 'view', 'a majority completes the view change without it')
const ifRecoveryRepeats = ifResent('the recovering replica sends RECOVERY again')

function getMajority({ id, context: { members } }: NodeState<State>, ...replies: readonly string[]): Quorum {
  return {
    node: id,
    voters: members,
    need: majorityOf(members.length),
    noun: 'replicas',
    isReply: ({ message }) => replies.includes(message.type),
  }
}

function describeViewstampedReplication(context: Context): LeaderAlgorithm<State, NoteName> {
  const { names } = context
  const findNote = (nodes: readonly NodeId[], at: Micros, ...notes: readonly NoteName[]) =>
    getNotesUntil(at, context, ...notes).findLast(({ node }) => nodes.includes(node))

  return {
    words: {
      leader: 'primary',
      epoch: 'view-number',
      quorum: 'a majority',
      election: 'a view change',
      failure: 'no new view starts',
      goal: 'for a view change',
    },
    signals: SIGNALS,
    attemptNotes: ATTEMPT_NOTES,
    epochKey: 'view',
    shortFacts: {
      linearizable: 'the history is not linearizable',
      'committed-operations-survive': 'a new view lacks a committed operation',
      'state-machine-safety': 'different operations are executed at the same op-number',
    },
    unsafeSteps: {
      skipsRecovery: 'took part again without recovering its lost log',
      acceptsOldNonce: 'recovered from responses to an earlier recovery',
      truncatesEarly: 'truncated its log before it had the new one',
      startsViewWithLongest: 'chose the longest log instead of the latest normal view’s',
      mayForgetView: 'recovered without knowing which view change it had joined',
    },
    lost: {
      commit: ifInTime(
        SIGNALS,
        ATTEMPT_NOTES,
        'the primary’s next message carries the commit-number too, and arrives in time',
      ),
      prepare: ifCommitted,
      prepareOk: ifCommitted,
      startViewChange: ifViewStarts,
      doViewChange: ifViewStarts,
      startView: ({ to }, at) => findNote([to], at, 'catchesUp') && `${names(to)} fetches the new log with GET-STATE`,
      recovery: ifRecoveryRepeats,
      recoveryResponse: ifRecoveryRepeats,
    },
    duplicated: ({ message }) =>
      'opNumber' in message
        ? 'the copy has the same view-number and op-number, so it adds nothing to the log'
        : undefined,

    isLeader: ({ leaf }) => leaf.path === 'normal.primary',
    getEpoch: ({ context: { viewNumber } }) => viewNumber,
    getElectionQuorum: (server) => getMajority(server, 'startViewChange', 'doViewChange'),
    getCommitQuorum: (server) => getMajority(server, 'prepareOk'),

    describeElection(id, at) {
      const start = findNote([id], at, 'startsView', 'startsViewWithLongest')
      return start && `A majority changed to view ${start.values['view']}, whose primary is ${names(id)}`
    },

    describeCatchUp(nodes, at) {
      const step = findNote(nodes, at, ...getNoteNames(CATCH_UPS))
      return step && `${names(step.node)} ${CATCH_UPS[step.note]}`
    },
  }
}

const CATCH_UPS: ByNote<NoteName, string> = {
  recovers: 'copied its lost log from the primary after a majority responded to its RECOVERY',
  catchesUp: 'fetched the missing operations with GET-STATE',
  entersView: 'received the new primary’s log in START-VIEW',
}

const STEPS: ByNote<NoteName, string> = {
  startsView: 'starts the new view',
  entersView: 'enters the new view',
  recovers: 'finishes its recovery',
}

/** Finds a view change or a recovery that waits for the delayed message. No request may show that. */
function findDelayedStep(context: Context): OwnFinding | undefined {
  const { run, delayed, names } = context
  if (!delayed) return undefined

  for (const note of run.notes(...getNoteNames(STEPS))) {
    const lateness = measureLateness(note, 'view', context)
    if (lateness?.kind !== 'delayed') continue

    const subject = { type: 'view', id: String(note.values['view']) }
    const describe = () =>
      `${names(note.node)} ${STEPS[note.note]} ${lateness.later}, because ${delayed.name} is delayed`
    return { kind: 'delayed', ...aboutEvent(note, subject), describe }
  }
  return undefined
}

/** Explains a write that is lost at the instant of a crash. */
function explainLostWrite({ kind, fact, at }: Statement, { run, names }: Context): string | undefined {
  const crashed = run.actions.flatMap((action) => (action.entry.do === 'crash' && action.at === at ? action.nodes : []))
  if (kind !== 'lost-write' || crashed.length !== 1) return undefined
  return because(fact, `logs are only in memory, and ${names(...crashed)} had the last copy`)
}

/** Finds replicas that have lost their logs, while too few others run to complete a recovery. */
function findStuckRecovery(context: Context): OwnFinding | undefined {
  const { run, from, names } = context
  const isRecovering = (server: NodeState<State>) => getStatus(server) === 'recovering'
  const running = getRunningServers(from, context)
  const unrecovered = getRunningServers(run.to, context).filter(isRecovering)
  const stuck = running.filter(isRecovering).map(({ id }) => id)
  const intact = running.length - stuck.length
  const need = majorityOf(run.serversAt(from).length)
  if (stuck.length === 0 || intact >= need) return undefined
  if (!stuck.every((id) => unrecovered.some((server) => server.id === id))) return undefined

  const describe = () => {
    const count = intact === 0 ? 'none is' : `only ${intact} ${plural(intact, 'is', 'are')}`
    const text = `${names(...stuck)} cannot recover ${plural(stuck.length, 'its log', 'their logs')}, because that needs ${need} replicas that kept their state, and ${count} running`
    const detail = `${intact} intact, needs ${need}`
    return { text, labels: [{ nodes: stuck, text: 'cannot recover its log', detail, until: run.to }] }
  }
  return { kind: 'blocked', at: from, subject: { type: 'recovery' }, nodes: stuck, describe }
}

function explainLostMajority({ check, at, nodes }: Statement, { run, names }: Context): string | undefined {
  const replicas = run.serversAt(at)
  const need = majorityOf(replicas.length)
  const intact = replicas.filter((server) => server.up !== 'down' && getStatus(server) !== 'recovering')
  if (check !== 'replicas-return-to-normal' || intact.length >= need || intact.some(({ id }) => nodes.includes(id)))
    return undefined

  return because(
    `${names(...nodes)} can never recover`,
    `recovery needs ${need} of ${replicas.length} replicas that still have a log`,
  )
}

function explainStuckRequest({ kind, at, request }: Statement, context: Context): Wording | undefined {
  if (kind !== 'blocked' || !request || at > getNextActionTime(context.from, context)) return undefined
  return getRequestReceivers(request, context.run.to, context).length > 0
    ? findStuckRecovery(context)?.describe()
    : undefined
}

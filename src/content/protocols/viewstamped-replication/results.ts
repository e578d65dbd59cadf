import {
  describeDelay,
  explainWithLeader,
  getNotesUntil,
  majorityOf,
  measureLateness,
  plural,
  withGuarantee,
  type ComparedResult,
  type LeaderAlgorithm,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { getStatus, type State } from './server.ts'

type Context = ResultContext<State>

export const results: ResultRules<State> = {
  question: ({ isRepair }) =>
    isRepair
      ? 'Do all replicas reach the same view and the same log?'
      : 'Can a majority commit operations, in this view or a new one?',

  clocks: ({ config }) =>
    withGuarantee(
      'replicas use clocks only for timeouts, so a wrong clock can start a view change',
      'but cannot corrupt the log',
      config.rules,
    ),

  find: (context) => (context.delayed ? findDelayedStep(context) : []),

  explain(result, context) {
    const lost = result.kind === 'lost-write' ? explainLostWrite(result, context) : undefined
    const stuck = result.kind === 'blocked' ? explainStuckRecovery(result, context) : undefined
    return lost ?? stuck ?? explainWithLeader(result, context, describeViewstampedReplication(context))
  },
}

const RESENDS = 'the primary needs only a majority, and resends PREPARE until the operation commits'
const CHANGES_VIEW = 'a view change needs only a majority, and starts again if it times out'
const RECOVERS = 'a recovering replica resends RECOVERY until it has enough responses'

function describeViewstampedReplication(context: Context): LeaderAlgorithm<State> {
  const { names } = context
  return {
    words: {
      leader: 'primary',
      epoch: 'view-number',
      quorum: 'a majority',
      signal: 'messages',
      election: 'for a view change',
    },
    timeoutNotes: ['suspectsPrimary'],
    unsafeSteps: {
      skipsRecovery: 'lost its log in a crash, and took part again without recovering it',
      acceptsOldNonce: 'recovered from responses to an earlier recovery',
      truncatesEarly: 'truncated its log before it had the new one',
      startsViewWithLongest: 'started a view with the longest log, instead of the one from the latest normal view',
      mayForgetView: 'recovered without knowing which view change it had joined',
    },
    lost: {
      commit: 'the primary’s next message carries the commit-number too, and arrives before the view change timeout',
      prepare: RESENDS,
      prepareOk: RESENDS,
      startViewChange: CHANGES_VIEW,
      doViewChange: CHANGES_VIEW,
      startView: 'a replica that sees a later view fetches its log with GET-STATE',
      recovery: RECOVERS,
      recoveryResponse: RECOVERS,
    },
    duplicated: 'a copy has the same view-number and op-number, so it adds nothing to the log',

    isLeader: ({ leaf }) => leaf.path === 'normal.primary',
    getEpoch: ({ context: { viewNumber } }) => viewNumber,
    getQuorum: ({ id, context: { members } }) => ({
      node: id,
      voters: members,
      need: majorityOf(members.length),
      noun: 'replicas',
    }),

    describeElection: ({ id, context: { viewNumber } }) =>
      `a majority changed to view ${viewNumber}, whose primary is ${names(id)}`,

    describeCatchUp({ id }, at) {
      const [recovery] = getNotesUntil(at, context, 'recovers')
      return recovery
        ? `${names(recovery.node)} lost its log in the crash, and copied it from the primary after a majority responded`
        : `a replica that is behind gets the missing operations from the primary, ${names(id)}`
    },
  }
}

const STEPS: Readonly<Record<string, string>> = {
  startsView: 'starts the new view',
  entersView: 'enters the new view',
  recovers: 'finishes its recovery',
}

/** Finds a view change or a recovery that waits for the delayed message. No request may show that. */
function findDelayedStep(context: Context): readonly Result[] {
  for (const note of context.run.notes(...Object.keys(STEPS))) {
    const lateness = measureLateness(note, 'view', context)
    const delay = describeDelay(note.at, context)
    if (lateness?.kind !== 'delayed' || !delay) continue
    const text = `${context.names(note.node)} ${STEPS[note.note]} ${lateness.later}, because ${delay}`
    return [{ kind: 'delayed', at: note.at, text, nodes: [note.node] }]
  }
  return []
}

function explainLostWrite({ fact, at }: ComparedResult, { action, from, names }: Context): string | undefined {
  if (action.do !== 'crash' || at !== from) return undefined
  return `${fact}. Replicas keep their logs only in memory, and ${names(action.node)} had the last copy`
}

/** Explains why replicas that have lost their logs never finish their recovery. */
function explainStuckRecovery({ at }: ComparedResult, { run, names }: Context): string | undefined {
  const getRecovering = (time: number) =>
    run.serversAt(time).flatMap((server) => (server.up === 'up' && getStatus(server) === 'recovering' ? server.id : []))
  const stuck = getRecovering(at).filter((id) => getRecovering(run.to).includes(id))
  const servers = run.serversAt(at)
  const intact = servers.filter((server) => server.up === 'up' && getStatus(server) !== 'recovering')
  const need = majorityOf(servers.length)
  if (stuck.length === 0 || intact.length >= need) return undefined

  const loss = `${names(...stuck)} lost ${plural(stuck.length, 'its log', 'their logs')}`
  const running = intact.length === 0 ? 'none is' : `only ${intact.length} ${plural(intact.length, 'is', 'are')}`
  return `${loss} and cannot recover. Recovery needs ${need} of ${servers.length} replicas that kept their state, and ${running} running`
}

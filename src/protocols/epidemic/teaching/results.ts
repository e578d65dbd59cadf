import type { Micros, NodeId, NodeState, NoteEvent } from '#kit'
import {
  definePremises,
  describeLossCause,
  findOnset,
  getRunningServers,
  isClockFault,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { Config, Message, NoteName, State } from '../protocol.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

const CLOCK_USE =
  'gossip uses a clock only to start each cycle, so a wrong clock speed only changes how often a node sends'
const MAX_NAMED_NODES = 4

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({ countedOut: { 'planted|hears': ['name'] } }),
  question: () => 'Does each rumor reach every running node?',

  clocks: () => CLOCK_USE,

  find(context) {
    const gaps = getRumors(context).flatMap((rumor) => findGap(rumor, context) ?? [])
    return [findTooFewNodes(context) ?? findStrandedRumor(context), ...gaps, findSpread(context)]
  },

  // Any fault changes who informs whom, and when. `find` compares where the rumors arrive.
  review: ({ kind, request }) => (kind === 'side-effect' && !request ? 'dismiss' : undefined),
}

const knows = ({ context }: NodeState<State>, rumor: string): boolean => context.disk.known.includes(rumor)

/** Returns the rumors that a running node has at the end. */
const getRumors = (context: Context): readonly string[] => [
  ...new Set(getRunningServers(context.run.to, context).flatMap((site) => site.context.disk.known)),
]

const getLacking = (rumor: string, at: Micros, context: Context): readonly NodeId[] =>
  getRunningServers(at, context).flatMap((site) => (knows(site, rumor) ? [] : site.id))

const getPlantingTime = (rumor: string, { run, from }: Context): Micros =>
  run.notes('planted').find(({ values }) => values['name'] === rumor)?.at ?? from

function findTooFewNodes(context: Context): OwnFinding | undefined {
  const nodes = getRunningServers(context.from, context).map(({ id }) => id)
  if (nodes.length > 1) return undefined

  const describe = () => `${nodes.length === 0 ? 'no' : 'only one'} node is running, so no rumor can spread`
  const labels = [{ text: 'has no running peer' }]
  return { kind: 'blocked', at: context.from, subject: { type: 'rumor' }, nodes, describe, labels }
}

/** Finds a rumor whose last running holder the fault has stopped or wiped. */
function findStrandedRumor(context: Context): OwnFinding | undefined {
  const { from } = context
  const kept = getRumors(context)
  const isKnownAt = (rumor: string, at: Micros) => getRunningServers(at, context).some((site) => knows(site, rumor))
  const rumor = getRumors({ ...context, run: context.previous }).find(
    (name) => !kept.includes(name) && isKnownAt(name, from - 1) && !isKnownAt(name, from),
  )
  if (rumor === undefined) return undefined

  const describe = () => `no running node has ${rumor} any more, so it cannot spread`
  return { kind: 'blocked', at: from, subject: { type: 'rumor', id: rumor }, nodes: [], describe }
}

function findGap(rumor: string, context: Context): OwnFinding | undefined {
  const { run, baseline, names } = context
  const lacking = getLacking(rumor, run.to, context)
  if (lacking.length === 0) return undefined

  const endedAt = findOnset(context, (time) => hasDiedOut(rumor, time, context))
  const lost = findStoppedExchange(rumor, lacking, context)
  const at = endedAt ?? lost?.at
  if (at === undefined) return undefined

  const describe = () => {
    const { length } = getRunningServers(run.to, context)
    const who = lacking.length > MAX_NAMED_NODES ? `${lacking.length} of ${length} running nodes` : names(...lacking)
    return endedAt === undefined && lost
      ? `${rumor} does not reach ${who}: gossip needs a working path, but ${describeLossCause(lost, context)}`
      : `${rumor} is missing at ${who}, and no running node spreads it any more`
  }

  // It is the same gap if the fault only stops a node that lacks the rumor anyway.
  const usual = getLacking(rumor, run.to, { ...context, run: baseline })
  const nodes = lacking.every((id) => usual.includes(id)) ? usual : lacking
  const labels = [{ nodes: lacking, text: `lacks ${rumor}` }]
  return {
    kind: 'diverged',
    at,
    subject: { type: 'rumor', id: rumor },
    nodes,
    events: lost && [lost.send],
    describe,
    labels,
  }
}

function hasDiedOut(rumor: string, at: Micros, context: Context): boolean {
  const holders = getRunningServers(at, context).filter((site) => knows(site, rumor))
  return holders.length > 0 && holders.every((site) => site.context.hot.every(({ name }) => name !== rumor))
}

/** Returns the first message that would have brought a rumor to one of `lacking`, but for a lasting fault. */
function findStoppedExchange(rumor: string, lacking: readonly NodeId[], context: Context) {
  const plantedAt = getPlantingTime(rumor, context)
  const wouldInform = ({ from, to, at, message }: UndeliveredMessage) => {
    const sent = message as Message
    if (sent.type === 'share') return lacking.includes(to) && sent.names.includes(rumor)
    if (sent.type !== 'pull' || at < plantedAt || !lacking.includes(from)) return false
    return context.run.serversAt(at).some((site) => site.id === to && knows(site, rumor))
  }
  return context.run.undelivered.find((lost) => lost.why !== 'dropped' && lost.why !== 'lost' && wouldInform(lost))
}

/** Finds the end of the spreading, if every running node gets the rumors that it gets in the baseline. */
function findSpread(context: Context): OwnFinding | undefined {
  const { run, baseline, actionIsRepair } = context
  const missesNone = (rumor: string) => {
    const usual = getLacking(rumor, run.to, { ...context, run: baseline })
    return getLacking(rumor, run.to, context).every((id) => usual.includes(id))
  }
  const last = run.notes('hears').at(-1)
  if (!last || !getRumors(context).every(missesNone)) return undefined

  const rumor = String(last.values['name'])
  const about = { at: last.at, subject: { type: 'rumor', id: rumor }, nodes: [], events: [last.id] }
  const lateness = actionIsRepair ? 0 : getLateness(last, context)
  if (lateness < context.second)
    return {
      ...about,
      kind: actionIsRepair ? 'recovered' : 'tolerated',
      describe: () => describeSpread(last.at, context),
    }

  const describe = () =>
    `gossip with random peers still spreads ${rumor}, but takes ${context.formatDuration(lateness)} longer than without this fault`
  const labels = [
    { nodes: [last.node], text: `got ${rumor} last`, detail: `${context.formatDuration(lateness)} later` },
  ]
  return { ...about, kind: 'delayed', describe, labels }
}

function describeSpread(at: Micros, context: Context): Wording {
  if (isClockFault(context)) return CLOCK_USE

  const isComplete = getRumors(context).every((rumor) => getLacking(rumor, at, context).length === 0)
  if (!isComplete) return 'gossip still brings each rumor to the running nodes that get it without the fault'

  const text =
    'all running nodes have the same rumors, because nodes gossip with random peers, so a rumor can take any working path'
  const remark = 'This version spreads a rumor forever, whereas the paper’s rumor mongering stops and can miss a node'
  return context.actionIsRepair && context.config.losesInterest === 'never' ? { text, remark } : text
}

/** Returns how much later a rumor reaches its last node, if that node gets it without the action too. */
function getLateness(last: Note, { previous }: Context): Micros {
  const usual = previous.notes('hears').filter(({ values }) => values['name'] === last.values['name'])
  return usual.some(({ node }) => node === last.node) ? last.at - (usual.at(-1) ?? last).at : 0
}

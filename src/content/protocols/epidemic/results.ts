import {
  findLasting,
  getField,
  getRunningServers,
  isClockFault,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { Config, State } from './protocol.ts'

type Context = ResultContext<State, Config>

const CLOCK_USE = 'gossip uses a clock only to start each cycle, so a wrong clock only changes how often a node sends'
const MAX_NAMED_NODES = 4

export const results: ResultRules<State, Config> = {
  question: () => 'Does each rumor reach every running node?',

  clocks: () => CLOCK_USE,

  find(context) {
    const { run } = context
    const running = getRunningServers(run.to, context)
    const rumors = [...new Set(running.flatMap((site) => site.context.disk.known))]
    const latest = String(run.notes('planted').at(-1)?.values['name'] ?? rumors.at(-1))
    const missed = [latest, ...rumors].find(
      (rumor) => rumors.includes(rumor) && getLacking(rumor, run.to, context).length > 0,
    )
    const result = missed === undefined ? findFullSpread(rumors, context) : findGap(missed, context)
    return result ? [result] : []
  },

  explain: ({ kind }, context) =>
    kind === 'unchanged' && !context.isRepair && !isClockFault(context)
      ? {
          kind: 'tolerated',
          text: 'no further node misses a rumor, because a rumor can take any path that still works',
        }
      : undefined,
}

const getLacking = (rumor: string, at: Micros, context: Context): readonly NodeId[] =>
  getRunningServers(at, context).flatMap(({ id, context: site }) => (site.disk.known.includes(rumor) ? [] : id))

function findGap(rumor: string, context: Context): Result | undefined {
  const { run, names } = context
  const lacking = getLacking(rumor, run.to, context)
  const { length } = getRunningServers(run.to, context)

  // It is the same gap if the fault only stops a node that lacks the rumor anyway.
  const usual = getLacking(rumor, run.to, { ...context, run: context.baseline })
  const nodes = lacking.every((id) => usual.includes(id)) ? usual : lacking
  const who = lacking.length > MAX_NAMED_NODES ? `${lacking.length} of ${length} running nodes` : names(...lacking)
  const hasDiedOut = (at: Micros) =>
    getRunningServers(at, context).some((site) => site.context.disk.known.includes(rumor)) &&
    getRunningServers(at, context).every((site) => site.context.hot.every(({ name }) => name !== rumor))

  const text = `${rumor} has not reached ${who}, and no running node spreads it any more`
  const end = findLasting(context, (at) => (hasDiedOut(at) ? text : undefined))
  if (end) return { kind: 'diverged', nodes, ...end }

  const lost = run.undelivered.find(
    ({ message, why }) =>
      why !== 'dropped' &&
      why !== 'lost' &&
      (message.type === 'pull' || (getField(message, 'names') as readonly string[] | undefined)?.includes(rumor)),
  )
  const plantedAt = run.notes('planted').find(({ values }) => values['name'] === rumor)?.at ?? 0
  const reason = 'gossip needs a path of working links and running nodes'
  return (
    lost && {
      kind: 'diverged',
      nodes,
      at: Math.max(lost.at, plantedAt),
      text: `${rumor} does not reach ${who}, because ${reason}`,
    }
  )
}

function findFullSpread(rumors: readonly string[], context: Context): Result | undefined {
  const { run, from, isRepair } = context
  const { length } = getRunningServers(run.to, context)
  if (length === 0) return { kind: 'blocked', at: from, nodes: [], text: 'no node is running, so no rumor can spread' }
  if (length === 1)
    return { kind: 'blocked', at: from, nodes: [], text: 'only one node is running, so no rumor can spread' }
  if (rumors.length === 0) return undefined

  const reason = isRepair
    ? 'nodes that have a rumor pass it to random peers, including those that missed it'
    : 'each passes rumors to random peers, so a rumor can take any path that still works'
  const text = isClockFault(context) ? CLOCK_USE : `all running nodes have the same rumors, because ${reason}`
  const lasting = findLasting(context, (at) =>
    rumors.every((rumor) => getLacking(rumor, at, context).length === 0) ? text : undefined,
  )
  return lasting && { kind: isRepair ? 'recovered' : 'tolerated', nodes: [], ...lasting }
}

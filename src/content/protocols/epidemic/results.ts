import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Result, ResultContext, ResultRules } from '../../../core/engine/protocol/results.ts'
import { findLasting } from '../../../core/protocol-kit/causes.ts'
import { isClockFault } from '../../../core/protocol-kit/results.ts'
import type { Config, State } from './protocol.ts'

type Context = ResultContext<State, Config>

const CLOCK_USE = 'gossip uses a clock only to start each cycle, so a wrong clock only changes how often a node sends'
const MAX_NAMED_NODES = 4

export const results: ResultRules<State, Config> = {
  clocks: () => CLOCK_USE,

  find(context) {
    const { run } = context
    const running = getRunning(run.to, context)
    const rumors = [...new Set(running.flatMap((site) => site.context.disk.known))]
    const latest = String(run.notes('planted').at(-1)?.values['name'] ?? rumors.at(-1))
    const missed = [latest, ...rumors].find(
      (rumor) => rumors.includes(rumor) && getLacking(rumor, run.to, context).length > 0,
    )
    const result = missed === undefined ? findFullSpread(rumors, context) : findGap(missed, context)
    return result ? [result] : []
  },
}

const getRunning = (at: Micros, { run }: Context) => run.serversAt(at).filter(({ up }) => up === 'up')

const getLacking = (rumor: string, at: Micros, context: Context): readonly NodeId[] =>
  getRunning(at, context).flatMap(({ id, context: site }) => (site.disk.known.includes(rumor) ? [] : id))

function findGap(rumor: string, context: Context): Result | undefined {
  const { run, names } = context
  const lasting = findLasting(context, (at) => {
    const running = getRunning(at, context)
    const lacking = getLacking(rumor, at, context)
    if (lacking.length === running.length) return undefined

    const who =
      lacking.length > MAX_NAMED_NODES ? `${lacking.length} of ${running.length} running nodes` : names(...lacking)
    const isSpreading = running.some((site) => site.context.hot.some(({ name }) => name === rumor))
    if (!isSpreading) return `${rumor} has not reached ${who}, and no running node spreads it any more`
    const isCutOff = run.undelivered.some((lost) => lost.at <= at && lost.why !== 'dropped' && lost.why !== 'lost')
    return isCutOff
      ? `${rumor} does not reach ${who}, because gossip needs a path of working links and running nodes`
      : undefined
  })
  return lasting && { kind: 'diverged', ...lasting }
}

function findFullSpread(rumors: readonly string[], context: Context): Result | undefined {
  const { run, from, isRepair } = context
  const { length } = getRunning(run.to, context)
  if (length === 0) return { kind: 'blocked', at: from, text: 'no node is running, so no rumor can spread' }
  if (rumors.length === 0) return undefined

  const who = length === 1 ? 'the only running node has' : `all ${length} running nodes have`
  const reason = isRepair
    ? 'nodes that have a rumor pass it to random peers, including those that missed it'
    : 'each node passes rumors to random peers, so no single node, link or message is essential'
  const text = isClockFault(context) ? CLOCK_USE : `${who} every rumor, because ${reason}`
  const lasting = findLasting(context, (at) =>
    rumors.every((rumor) => getLacking(rumor, at, context).length === 0) ? text : undefined,
  )
  return lasting && { kind: isRepair ? 'recovered' : 'tolerated', ...lasting }
}

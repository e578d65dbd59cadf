import {
  countWithNoun,
  describeLoss,
  describeStopped,
  describeUnreachable,
  explainMissingRule,
  explainNoEffect,
  getField,
  getNewLosses,
  getTarget,
  isClockFault,
  plural,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './protocol.ts'
import { formatMs, formatSignedMs, getMinDelaysMs, type Config } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Can the nodes synchronize their clocks?',

  clocks: () => 'each synchronization measures the offsets of the clocks again, and corrects them',

  find(context) {
    const nodes = context.run.serversAt(context.from)
    const server = nodes.find(({ context: { kind } }) => kind === 'server' || kind === 'coordinator')?.id ?? ''
    const others = nodes.flatMap(({ id }) => (id === server ? [] : id))
    const isBerkeley = context.config.algorithm === 'berkeley'
    const result =
      findUnusedLink(server, context) ??
      findLostMessage(server, context) ??
      (isBerkeley ? undefined : findDelayedSample(server, context)) ??
      (isBerkeley ? findRound(server, context) : findSample(server, context)) ??
      findUncorrectedClock(context)
    return [findCutOff(server, others, context), result].flatMap((found) => found ?? [])
  },

  explain(result, context) {
    const { kind, check } = result
    const { rules, correction } = context.config
    // A step sets a fast clock back in runs without faults too.
    if (check === 'never-backwards' && correction === 'step') return null
    if (kind === 'unchanged' && context.action.do === 'crash' && result.undelivered[0]?.message.type === 'adjust')
      return {
        kind: 'tolerated',
        text: `the average is already computed, so only ${context.names(context.action.node)} misses its adjustment`,
      }
    if (kind === 'unchanged')
      return explainNoEffect(result, 'no synchronization follows, so each clock keeps its last correction', context)
    return explainMissingRule(
      result,
      rules,
      MISSING_RULES,
      `${context.names(...result.nodes.slice(0, 1))} sets a wrong time`,
    )
  },
}

const MISSING_RULES = {
  'error-within-bound': { 'half-round-trip': 'it ignores the time that the response was in flight' },
  'best-sample-accuracy': { 'best-sample': 'it uses the newest sample, although a long delay has distorted it' },
  'average-near-majority': { 'discard-outliers': 'it includes an outlier in the average' },
}

function findUncorrectedClock(context: Context): Result | undefined {
  const target = getTarget(context)
  if (target === undefined || !isClockFault(context)) return undefined

  const text = `${context.names(target)}’s clock stays apart from the others, because only a synchronization measures an offset, and no new one includes that clock`
  return { kind: 'diverged', at: context.from, nodes: [target], text }
}

/** Finds running nodes that cannot reach the time server or the coordinator. */
function findCutOff(server: NodeId, others: readonly NodeId[], context: Context): Result | undefined {
  const { run, from, names, config } = context
  const running = run.serversAt(run.to).flatMap(({ id, up }) => (up === 'up' ? id : []))
  if (running.length === 0) {
    const title = config.algorithm === 'berkeley' ? 'coordinator' : 'time server'
    const text = `no clock can synchronize without the ${title}, and ${describeStopped([server], run.to, context)}`
    return { kind: 'blocked', at: from, nodes: [server], text, detail: 'No other node is running either' }
  }

  const cutOff = others.filter((id) => running.includes(id) && describeUnreachable(id, [server], run.to, context))
  if (cutOff.length === 0) return undefined

  const [asker, peers] = running.includes(server) ? [server, cutOff] : [cutOff[0] ?? server, [server]]
  const cause = describeUnreachable(asker, peers, run.to, context)
  const role = config.algorithm === 'berkeley' ? 'the coordinator’s adjustments' : 'the time server’s responses'
  const drift = plural(cutOff.length, 'its clock drifts', 'their clocks drift')
  const text = `${cause}, so ${names(...cutOff)} ${plural(cutOff.length, 'misses', 'miss')} ${role}, and ${drift} freely`
  return {
    kind: 'blocked',
    at: run.undelivered[0]?.at ?? from,
    nodes: running.includes(server) ? cutOff : [server],
    text,
  }
}

function findUnusedLink(server: NodeId, { action, from, isRepair, names }: Context): Result | undefined {
  const ends = 'from' in action && 'to' in action ? [action.from, action.to].flatMap((id) => id ?? []) : []
  if (isRepair || ends.length === 0 || ends.includes(server)) return undefined
  const text = `${names(...ends)} exchange messages only with ${names(server)}, so the algorithm does not use their link`
  return { kind: 'tolerated', at: from, nodes: ends, text }
}

function findLostMessage(server: NodeId, context: Context): Result | undefined {
  const { run, names, config } = context
  const lost = getNewLosses(context).find(({ why }) => why === 'dropped' || why === 'lost')
  if (!lost || context.isRepair) return undefined

  // Over a slow link, the later rounds may time out too.
  const isSlow = run
    .worldAt(lost.at)
    .links.some(({ from, to, slowUs }) => from === lost.from && to === lost.to && slowUs > 0)
  if (isSlow && config.algorithm === 'berkeley') return undefined

  const node = names(lost.from === server ? lost.to : lost.from)
  const retry = config.algorithm === 'berkeley' ? 'a later round' : 'a later request'
  const text = `${describeLoss(lost, context)} and is not resent, so ${node} misses one correction and drifts until ${retry}`
  return { kind: 'delayed', at: lost.at, nodes: [lost.to], text }
}

// Cristian's algorithm and NTP

/** Describes the exchange to which the delayed message belongs. */
function findDelayedSample(server: NodeId, context: Context): Result | undefined {
  const { run, delayed, names } = context
  if (!delayed) return undefined

  const client = delayed.to === server ? delayed.from : delayed.to
  const origin = getField(delayed.message, 'origin')
  const response = run.events.find(
    (event) => event.kind === 'deliver' && event.node === client && getField(event.message, 'origin') === origin,
  )
  if (!response) return undefined

  const { at, step } = response
  const findNote = (...notes: string[]) => run.notes(...notes).find((note) => note.step === step)
  const sample = findNote('measures', 'measuresNtp')
  if (!sample) {
    const text = `${names(client)} ignores the late response, because it no longer waits for that exchange`
    return findNote('ignoresOld') && { kind: 'tolerated', at, nodes: [client], text }
  }

  const { rtt, delay, offset } = sample.values
  const best = findNote('keepsSample', 'keepsOutdatedSample')?.values['best']
  const text = describeSample(names(client), rtt ?? delay, findNote('corrects')?.values['bound'], best, context)
  const detail = `${names(client)} measures an offset of ${offset} ms. A delay in one direction shifts that estimate by half of the delay.`
  return { kind: 'tolerated', at, nodes: [client], text, detail }
}

function findSample(server: NodeId, context: Context): Result | undefined {
  const { run, from, action, isRepair, names } = context
  const target = getTarget(context)
  if (action.do === 'crash' || action.do === 'pause') {
    const text = `each client synchronizes with the time server on its own, so no other clock depends on ${names(action.node)}`
    return action.node === server ? undefined : { kind: 'tolerated', at: from, nodes: [action.node], text }
  }

  const involved = 'from' in action && 'to' in action ? [action.from, action.to] : [target]
  const client = involved.find((id) => id !== server)
  const request = run.notes('requests').find(({ node }) => client === undefined || node === client)
  const samples = run.notes('measures', 'measuresNtp').filter(({ node }) => node === (client ?? request?.node))
  const firstNew = samples.find(({ values }) => Number(values['origin']) >= Number(request?.values['origin']))

  // An exchange that was in flight can be the first to see a changed clock.
  const [largest] = samples
    .filter(({ id }) => id <= (firstNew?.id ?? Infinity))
    .toSorted((a, b) => getSize(b.values['offset']) - getSize(a.values['offset']))
  const sample = isClockFault(context) ? largest : firstNew
  if (!sample) return undefined

  const { node, at, values } = sample
  const findNote = (...notes: string[]) => run.notes(...notes).find((note) => note.node === node && note.at === at)
  const { action: correction, bound } = findNote('corrects')?.values ?? {}
  const kept = findNote('keepsSample', 'keepsOutdatedSample')
  const measures = `${names(node)} measures an offset of ${values['offset']} ms`

  if (isClockFault(context) && target === server) {
    const text = kept
      ? `${measures}, and follows ${names(server)}’s changed clock as soon as its filter has no older sample with less delay`
      : `${names(node)} ${correction}, because a client trusts the time server even if the server’s clock is wrong`
    return { kind: 'different-result', at, nodes: [node], text }
  }
  if (isClockFault(context) && kept)
    return {
      kind: 'delayed',
      at,
      nodes: [node],
      text: `${measures}, but does not correct it yet, because its filter prefers an older sample with less delay`,
    }
  if (isClockFault(context))
    return { kind: 'tolerated', at, nodes: [node], text: `${measures} from the time server, so it ${correction}` }
  if (isRepair)
    return {
      kind: 'recovered',
      at,
      nodes: [node],
      text: `${names(node)} gets a sample from the time server again, and ${correction}`,
    }

  const text = describeSample(names(node), values['rtt'] ?? values['delay'], bound, kept?.values['best'], context)
  const bias = action.do === 'slowLink' && !kept && describeAsymmetry(node, server, at, context)
  return bias
    ? { kind: 'different-result', at, nodes: [node], text: bias, detail: `${text}.` }
    : { kind: 'tolerated', at, nodes: [node], text }
}

/** Describes the error that a link adds to an estimate if it is slower in one direction. */
function describeAsymmetry(
  client: NodeId,
  server: NodeId,
  at: Micros,
  { run, names, config }: Context,
): string | undefined {
  const getDelay = (from: NodeId, to: NodeId) =>
    run.worldAt(at).links.find((link) => link.from === from && link.to === to)?.slowUs ?? 0
  const extra = getDelay(client, server) - getDelay(server, client)
  const { min1, min2 } = getMinDelaysMs(config)
  const usesHalf = min1 === min2 && (config.algorithm === 'ntp' || config.rules['half-round-trip'])
  if (extra === 0 || !usesHalf) return undefined

  const cause = `the link adds ${formatMs(Math.abs(extra))} ms more to a ${extra > 0 ? 'request' : 'response'}`
  return `${names(client)}’s estimate shifts by ${formatSignedMs(extra / 2)} ms, because it assumes equal delays in both directions, but ${cause}`
}

type NoteValue = string | number | undefined

/** Returns the absolute value of a signed number in a note. */
const getSize = (value: NoteValue): number => Number(String(value).replace(/^\D/, ''))

function describeSample(
  client: string,
  delay: NoteValue,
  bound: NoteValue,
  best: NoteValue,
  { action }: Context,
): string {
  if (action.do === 'duplicate')
    return `${client} uses only the first response to each request, and ignores a duplicate`
  if (action.do === 'wipe')
    return `a node needs no stored state to synchronize, because one new exchange measures the offset`
  if (best !== undefined)
    return `${client}’s clock filter prefers an earlier sample, with a delay of ${best} ms instead of ${delay} ms`
  return `${client} still synchronizes, but its error bound grows with the round trip: ${delay} ms gives ±${bound} ms`
}

// The Berkeley algorithm

function findRound(coordinator: NodeId, context: Context): Result | undefined {
  const { run, isRepair, names, config, action } = context
  const [start] = run.notes('polls')
  const discardsTarget = ({ at }: { at: Micros }) =>
    run.serversAt(at)[0]?.context.result?.clocks.some(({ node, isUsed }) => node === getTarget(context) && !isUsed)

  // A round that was in progress can be the first to see a changed clock.
  const rounds = run.notes('averages')
  const correcting = isClockFault(context) ? rounds.slice(0, 1).find(discardsTarget) : undefined
  const end = correcting ?? (start && rounds.find(({ id }) => id > start.id))
  const servers = end ? run.serversAt(end.at) : []
  const clocks = servers[0]?.context.result?.clocks
  if (!end || !clocks) return undefined

  const { at } = end
  const kind = isRepair ? 'recovered' : 'tolerated'
  const used = countWithNoun(clocks.filter(({ isUsed }) => isUsed).length, 'clock')
  const averages = `${names(coordinator)} averages ${used}`

  const skewed = isClockFault(context) ? clocks.find(({ node }) => node === getTarget(context)) : undefined
  if (skewed?.isUsed) {
    const text = `${names(skewed.node)}’s changed clock is not discarded as an outlier, so it moves the average that all clocks adjust to`
    return { kind: 'different-result', at, nodes: [coordinator], text }
  }
  if (skewed) {
    const text = `${names(skewed.node)}’s clock is beyond the ${config.toleranceMs} ms tolerance, so ${averages} without it and corrects it too`
    return { kind, at, nodes: [coordinator], text }
  }

  // A clock that the coordinator no longer reads stays wrong.
  const lastClocks = run.serversAt(rounds.at(-1)?.at ?? at)[0]?.context.result?.clocks
  if (isClockFault(context) && lastClocks?.every(({ node }) => node !== getTarget(context))) return undefined

  const missing = servers.flatMap(({ id }) => (clocks.some(({ node }) => node === id) ? [] : id))
  const late = servers.flatMap(({ id, up }) => (up === 'up' && missing.includes(id) ? id : []))
  if (late.length > 0) {
    const text = `${names(coordinator)} does not adjust ${names(...late)}, because it waits at most ${config.timeoutMs} ms for the responses of a round`
    return { kind: 'blocked', at, nodes: late, text }
  }
  if (missing.length > 0)
    return {
      kind,
      at,
      nodes: [coordinator],
      text: `${averages} without ${names(...missing)}, because it waits at most ${config.timeoutMs} ms for responses`,
    }
  if (action.do === 'duplicate')
    return {
      kind,
      at,
      nodes: [coordinator],
      text: `${averages} as usual, because a node ignores a second copy of a message`,
    }
  return {
    kind,
    at,
    nodes: [coordinator],
    text: `${averages} and sends each node its adjustment, because every node responded in this round`,
  }
}

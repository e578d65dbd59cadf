import { countWithNoun } from '../../../lib/format-text.ts'
import {
  getInterventionTraits,
  isFaultKind,
  type FaultKind,
  type Intervention,
} from '../../engine/faults/interventions.ts'
import { msToMicros, type Micros } from '../../engine/protocol.ts'
import { getInitialServerIds } from '../../engine/plan.ts'
import type { NetworkSpec } from '../../engine/scenario/schema.ts'
import { usesManualDelivery } from '../../engine/network/scheduler-moves.ts'
import type { SystemAssumptions } from '../../engine/protocol/system-model.ts'
import type { Checker, CheckerInput } from '../checker.ts'
import { getSimultaneousFailuresReducer } from '../reducers/simultaneous-failures.ts'

/** Finds the faults and network settings of a run that the algorithm's system model does not allow. */

const faultDescriptions: Readonly<Record<FaultKind | 'restart', string>> = {
  crash: 'a node crashed',
  restart: 'a crashed node restarted',
  wipe: 'a node lost its disk',
  pause: 'a node was paused',
  slow: 'a node was slowed down',
  skew: 'a clock was set to a wrong time',
  drift: 'a clock ran at a wrong rate',
  timeout: 'a timer fired early',
  diskFull: 'a disk was full',
  noFsync: 'a node did not sync its disk',
  byzantine: 'a node was Byzantine',
  partition: 'the network was partitioned',
  cut: 'a link was cut',
  lossy: 'a link became lossy',
  slowLink: 'a link was slowed down',
  bandwidth: 'the bandwidth of a link was limited',
  drop: 'a message was dropped',
  duplicate: 'a message was duplicated',
  replay: 'an old message arrived late',
  hold: 'a message was held back',
  tamper: 'a message was altered',
}

type ModelInput = Pick<CheckerInput, 'protocol' | 'plan' | 'config' | 'scriptStatuses' | 'network' | 'stateOf'>

/** Returns a sentence on how the run left the system model by the time `until`, or undefined if it did not. */
export function describeBrokenAssumption(input: ModelInput, until: Micros): string | undefined {
  const { protocol, plan, config, scriptStatuses = [], network = {} } = input
  const model = config && protocol.assumes?.(config, getInitialServerIds(plan.nodes).length)
  const applied = plan.script.filter((_, i) => {
    const status = scriptStatuses[i]
    return status?.state === 'applied' && !status.wasDue
  })
  const past = applied.filter(({ atMs }) => msToMicros(atMs) <= until)
  const wasManual = usesManualDelivery({ script: past, network })
  const isByzantine = applied.some((entry) => entry.do === 'byzantine' && msToMicros(entry.atMs) <= until)
  const departures = new Set([
    ...(isByzantine && !(model ?? protocol).tolerates.includes('byzantine') ? [faultDescriptions.byzantine] : []),
    ...(wasManual ? findInManualDelivery(past, model ?? protocol) : []),
    ...(model ? [...findInNetwork(network, model), ...findInScript(applied, until, model, plan)] : []),
  ])
  const duringRecovery = model && departures.size === 0 && findCrashDuringRecovery(input, until, model)
  if (duringRecovery) departures.add(duringRecovery)
  if (departures.size === 0) return undefined
  return `This run is outside the algorithm’s system model: ${[...departures].slice(0, 2).join(', and ')}.`
}

/** A server counts as failed until it has recovered, which the script does not show. */
function findCrashDuringRecovery(input: ModelInput, until: Micros, { maxCrashes = Infinity }: SystemAssumptions) {
  const reducer = getSimultaneousFailuresReducer(input.protocol)
  const failures = reducer ? input.stateOf(reducer).reachedAt.filter((at) => at <= until).length : 0
  return failures > maxCrashes && `${failures} nodes were down or recovering at once, but at most ${maxCrashes} may be`
}

/** The scheduler can delay any message or timer for any time, which only an asynchronous model allows. */
const findInManualDelivery = (past: readonly Intervention[], { tolerates, maxDelayMs }: SystemAssumptions): string[] =>
  [
    maxDelayMs !== undefined || !tolerates.includes('hold')
      ? 'manual delivery puts no bound on message delays'
      : !tolerates.includes('pause') && 'manual delivery lets timers fire late',
    !tolerates.includes('timeout') && past.some((entry) => entry.do === 'timeout') && faultDescriptions.timeout,
  ].filter((departure) => typeof departure === 'string')

const DEFAULT_DELAY_MS = 10

function findInNetwork(network: NetworkSpec, { tolerates, fifo, reliable, maxDelayMs }: SystemAssumptions): string[] {
  const links = [network, ...(network.links ?? [])]
  const longestMs = [...links, ...links.flatMap(({ tail }) => tail ?? []), ...(network.regions ?? [])].reduce(
    (longest, { delayMs }) => Math.max(longest, delayMs?.[1] ?? 0),
    network.delayMs?.[1] ?? DEFAULT_DELAY_MS,
  )
  return [
    !tolerates.includes('drop') && links.some(({ lossPct }) => lossPct) && 'links lose messages',
    !tolerates.includes('duplicate') && links.some(({ duplicatePct }) => duplicatePct) && 'links duplicate messages',
    fifo && links.some((link) => link.fifo === false) && 'links are not FIFO',
    reliable && links.some((link) => link.reliable === false) && 'links are not reliable',
    maxDelayMs !== undefined && longestMs > maxDelayMs && `a message can take longer than ${maxDelayMs} ms`,
  ].filter((departure) => typeof departure === 'string')
}

function findInScript(
  applied: readonly Intervention[],
  until: Micros,
  { tolerates, maxCrashes = Infinity, maxFaulty = Infinity, maxDriftPpm = Infinity, hashPowerPct }: SystemAssumptions,
  { nodes }: ModelInput['plan'],
): string[] {
  const faulty = new Set(
    applied.flatMap((entry) => (entry.do === 'crash' || entry.do === 'byzantine' ? entry.node : [])),
  )
  const [crashed, byzantine] = [new Set<string>(), new Set<string>()]
  const departures = applied.flatMap((entry) => {
    if (msToMicros(entry.atMs) > until) return []
    const isRemoval = entry.do === 'remove' && nodes.some(({ id }) => id === entry.node)
    if (entry.do === 'crash' || (entry.do === 'remove' && isRemoval)) crashed.add(entry.node)
    if (entry.do === 'byzantine') byzantine.add(entry.node)
    const kind = isRemoval ? 'crash' : entry.do === 'heal' && entry.all && crashed.size > 0 ? 'restart' : entry.do
    if ((kind !== 'restart' && !isFaultKind(kind)) || tolerates.some((tolerated) => tolerated === kind)) return []
    if (getInterventionTraits(kind).lasting?.isActive(entry) === false) return []
    // Links are reliable only between correct nodes.
    const involvesFaultyNode = entry.do === 'drop' && (faulty.has(entry.from) || faulty.has(entry.to))
    return involvesFaultyNode && tolerates.includes('crash') ? [] : faultDescriptions[kind]
  })
  const drifts = [
    ...nodes,
    ...applied.flatMap((entry) => (entry.do === 'drift' && msToMicros(entry.atMs) <= until ? entry : [])),
  ]
  if (drifts.some(({ driftPpm }) => Math.abs(driftPpm) > maxDriftPpm))
    departures.push(`a clock drifted by more than ${maxDriftPpm} ppm`)
  const servers = getInitialServerIds(nodes)
  const faultyIndexes = servers.flatMap((id, i) => (crashed.has(id) || byzantine.has(id) ? i : []))
  const faults = faultyIndexes.length
  if (hashPowerPct) {
    const pct = faultyIndexes.reduce((sum, i) => sum + (hashPowerPct[i] ?? 0), 0)
    if (pct > 49.999) departures.push(`faulty nodes have ${Math.round(pct)}% of the hash power`)
  } else if (faults > maxFaulty)
    departures.push(
      `${countWithNoun(faults, 'node')} ${faults === 1 ? 'is' : 'are'} faulty, but it tolerates ${maxFaulty || 'none'}`,
    )
  const mayRestart = tolerates.includes('restart')
  const crashes = mayRestart
    ? countMostDownAtOnce(applied, until, servers)
    : servers.filter((id) => crashed.has(id)).length
  const tooMany = `${countWithNoun(crashes, 'node')} crashed${mayRestart ? ' at once' : ''}, but at most ${maxCrashes} may`
  return tolerates.includes('crash') && crashes > maxCrashes ? [...departures, tooMany] : departures
}

function countMostDownAtOnce(applied: readonly Intervention[], until: Micros, servers: readonly string[]): number {
  const down = new Set<string>()
  let max = 0
  for (const entry of applied.filter(({ atMs }) => msToMicros(atMs) <= until).toSorted((a, b) => a.atMs - b.atMs)) {
    if ((entry.do === 'crash' || entry.do === 'remove') && servers.includes(entry.node)) down.add(entry.node)
    if (entry.do === 'restart') down.delete(entry.node)
    if (entry.do === 'heal' && entry.all) down.clear()
    max = Math.max(max, down.size)
  }
  return max
}

/** Makes a checker say so if it finds a violation in a run that is outside the system model. */
export const withBrokenAssumptionNote = (checker: Checker): Checker => ({
  ...checker,
  check(input) {
    const finding = checker.check(input)
    const departure = finding.holds === false && describeBrokenAssumption(input, finding.at ?? input.at)
    return departure ? { ...finding, isOutsideModel: true, why: `${finding.why} ${departure}` } : finding
  },
})

import type { NetworkSpec, Scenario } from '#engine/simulator/scenario/schema.ts'

/** A message delay range in ms. Most scenarios use min = max, so batches add jitter to make the runs differ. */
type Delay = readonly [number, number]

/** The delays that the engine uses if a scenario sets none. They are constant, so they need jitter too. */
const SERVER_DELAY_MS: Delay = [10, 10]
const CLIENT_DELAY_MS: Delay = [2, 2]

/** Widens a fixed delay into a range (10 ms becomes 8 to 15 ms). Ranges are left unchanged. */
const addJitter = ([min, max]: Delay): Delay => (min === max ? [round(min * 0.8), round(max * 1.5)] : [min, max])
const round = (ms: number): number => Math.round(ms * 1000) / 1000

const isFixed = (delay: Delay | undefined): boolean => delay !== undefined && delay[0] === delay[1]

export const hasExtraDelays = (network: NetworkSpec = {}): boolean =>
  [network, ...(network.links ?? [])].some(({ extraDelays = [] }) => extraDelays.length > 0)

/** Returns true if any delay is constant. Networks with `extraDelays` distributions count as varying. */
export function hasConstantDelay({ network }: Scenario): boolean {
  const { delayMs, clientDelayMs, links = [], regions = [] } = withDefaultDelays(network)
  if (hasExtraDelays(network)) return false
  return [delayMs, clientDelayMs, ...[...links, ...regions].map((entry) => entry.delayMs)].some(isFixed)
}

export function withJitter(scenario: Scenario): Scenario {
  const { delayMs, clientDelayMs, links, regions, ...network } = withDefaultDelays(scenario.network)
  return {
    ...scenario,
    network: {
      ...network,
      ...(delayMs && { delayMs: addJitter(delayMs) }),
      ...(clientDelayMs && { clientDelayMs: addJitter(clientDelayMs) }),
      ...(links && {
        links: links.map((link) => ({ ...link, ...(link.delayMs && { delayMs: addJitter(link.delayMs) }) })),
      }),
      ...(regions && { regions: regions.map((region) => ({ ...region, delayMs: addJitter(region.delayMs) })) }),
    },
  }
}

export const withDefaultDelays = (network: NetworkSpec = {}): NetworkSpec =>
  network.delayMs ? network : { clientDelayMs: CLIENT_DELAY_MS, ...network, delayMs: SERVER_DELAY_MS }

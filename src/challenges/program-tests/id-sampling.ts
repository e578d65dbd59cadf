import { createKeyedRng } from '#engine/simulator/primitives/keyed-rng.ts'
import type { LoneHandlerCall, ProgramSource } from '#engine/simulator/program/source.ts'
import type { NodeId, Value } from '#engine/simulator/protocol.ts'

/** Collects IDs from a server's whole range, by calling its handlers outside a run. The server gets no messages. */

/** The number of IDs that each server must be able to issue. */
const REQUIRED_ID_COUNT = 1_000_000_000
/** The number of requests that a server handles in a row, before any is skipped. */
export const CONSECUTIVE_REQUESTS = 1100
/** The requests that a server handles on each side of a likely end of its range. */
const MARGIN = 3
const MAX_PROGRAM_NUMBERS = 30
/** The work limit for one server, in fuel. */
const MAX_FUEL = 40_000_000
const REQUEST_INTERVAL_MS = 10

export interface SampledId {
  readonly server: NodeId
  readonly id: Value
  /** The number of the request, counted from 1 on each server. */
  readonly request: number
  /** True if the server restarted just before the request. The server's other samples have no restart. */
  readonly followsRestart: boolean
}

export interface SampledServer extends Pick<LoneHandlerCall, 'me' | 'peers' | 'settings'> {
  readonly source: ProgramSource
}

/** A server's `state` and `disk`. */
type Data = LoneHandlerCall['data']

/**
 * Returns a server's IDs in the order of its requests. After the consecutive requests, it skips ahead by advancing the
 * server's counters. It stops if they do not have the predicted values, as when the server takes a new block of IDs.
 */
export function sampleIds(server: SampledServer, lastRequest = REQUIRED_ID_COUNT): readonly SampledId[] {
  const rangeEnds = listLikelyRangeEnds(server.source.text)
  const driver = new ServerDriver(server)
  const counters = new CounterPredictor()
  const samples: SampledId[] = []
  let data = driver.boot({}, 0)
  let previous = 0

  for (const request of listSampledRequests(rangeEnds).filter((each) => each <= lastRequest)) {
    const isSkipping = request > previous + 1
    const served = driver.serve(isSkipping ? counters.predict(request - 1) : data, request)
    if (!served) break

    counters.observe(request, served.data)
    // The program has corrected its counters, so the skipped requests would have left other values.
    if (isSkipping && !counters.isSteady) break

    data = served.data
    previous = request
    samples.push({ server: server.me, id: served.id, request, followsRestart: false })
    if (request === 1 || rangeEnds.has(request - MARGIN)) samples.push(...driver.sampleAfterRestart(data, request))
  }
  return samples
}

/** Returns round numbers, powers of two, and the numbers in the program. */
function listLikelyRangeEnds(program: string): ReadonlySet<number> {
  const round = count(9).flatMap((exponent) => count(9).map((digit) => digit * 10 ** exponent))
  const powersOfTwo = count(30).map((exponent) => 2 ** exponent)
  const written = (program.match(/\b\d\w+/g) ?? []).map((text) => Number(text.replaceAll('_', '')))
  const large = [...new Set(written)].filter((number) => Number.isInteger(number) && number > CONSECUTIVE_REQUESTS)
  return new Set([...round, ...powersOfTwo, ...large.slice(0, MAX_PROGRAM_NUMBERS)])
}

function listSampledRequests(stops: ReadonlySet<number>): readonly number[] {
  const nearStops = [...stops].flatMap((stop) => count(2 * MARGIN).map((offset) => stop - MARGIN + offset))
  return [...new Set([...count(CONSECUTIVE_REQUESTS), ...nearStops])]
    .filter((request) => request >= 1)
    .toSorted((a, b) => a - b)
}

/** Returns the numbers from 1 to `last`. */
const count = (last: number): readonly number[] => Array.from({ length: last }, (_, i) => i + 1)

/** Matches no part of a fraction or an escape, so that a changed integer leaves valid JSON. */
const INTEGER = /(?<![\d.]|\\u[\da-f]{0,3}|\de[+-]?)-?\d+(?![\d.]|e[+-])/g

/** Predicts a server's data, for as long as each request changes each integer in it as the third request did. */
class CounterPredictor {
  isSteady = true
  /** The JSON of the data after the first three requests. */
  readonly #texts: string[] = []

  observe(request: number, data: Data): void {
    const text = JSON.stringify(data)
    if (request <= 3) this.#texts.push(text)
    else this.isSteady &&= text === this.#predictText(request)
  }

  /** Returns the data after a request, or undefined if it is unknown. */
  predict(request: number): Data | undefined {
    return this.isSteady ? (JSON.parse(this.#predictText(request)) as Data) : undefined
  }

  #predictText(request: number): string {
    const [, second = '', third = ''] = this.#texts
    const earlier = second.match(INTEGER) ?? []
    let index = 0
    return third.replaceAll(INTEGER, (integer) => {
      const step = Number(integer) - Number(earlier[index++])
      return step === 0 ? integer : String(Number(integer) + step * (request - 3))
    })
  }
}

/** Calls one server's handlers. A call gives no result if the handler fails, starts a timer or does not reply. */
class ServerDriver {
  readonly #server: SampledServer
  #fuelLeft = MAX_FUEL

  constructor(server: SampledServer) {
    this.#server = server
  }

  boot(data: Data, afterRequest: number): Data | undefined {
    return this.#call({ data }, afterRequest + 0.5)?.data
  }

  serve(data: Data | undefined, request: number): { readonly data: Data; readonly id: Value } | undefined {
    const result = data && this.#call({ data, request: { id: `r${request}`, op: 'generate', client: 'c1' } }, request)
    const id = result?.reply ?? null
    return result && id !== null ? { data: result.data, id } : undefined
  }

  sampleAfterRestart({ disk }: Data, afterRequest: number): readonly SampledId[] {
    const request = afterRequest + 1
    const served = this.serve(this.boot({ disk }, afterRequest), request)
    return served ? [{ server: this.#server.me, id: served.id, request, followsRestart: true }] : []
  }

  /** `time` is in request intervals. */
  #call(call: Pick<LoneHandlerCall, 'data' | 'request'>, time: number) {
    const { source, ...identity } = this.#server
    const seed = createKeyedRng(1, `${identity.me}/`).integer(String(time), 0, 0xffff_ffff) | 0
    const result = source.callHandler({ ...identity, ...call, clock: { wallMs: time * REQUEST_INTERVAL_MS, seed } })
    this.#fuelLeft -= result?.fuel ?? 0
    // A timer could change the data between two requests.
    return this.#fuelLeft < 0 || result?.startsTimer ? undefined : result
  }
}

import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { spreadLinearizationPoints } from '#practice/cases/history/draw.ts'
import { NIL_VALUE, type HistoryCase, type HistoryOperation } from '#practice/cases/history/notation.ts'
import { createPracticeScenario } from '#practice/cases/practice-scenario.ts'
import { findHistoryOpsByName } from './register-history.ts'

const TIME_UNIT_MS = 1000
const DELAY_MS = 100

/** Returns a linearization point for each operation, or `undefined` if the order contradicts real time. */
export function assignLinearizationPoints(history: HistoryCase, order: readonly string[]): number[] | undefined {
  const operations = findHistoryOpsByName(history, order) ?? []
  const spans = operations.map(({ start, end }) => ({ from: start, to: end }))
  const points = spreadLinearizationPoints(spans, [1, 0.5, 0.25])
  if (points.length === 0) return undefined
  return history.operations.map((_, i) => points[operations.findIndex(({ index }) => index === i)] ?? 0)
}

/** Delays each request and response, so that the operation reaches its server at `time` and returns as drawn. */
function toRegisterScenario(
  history: HistoryCase,
  title: string,
  caption: string,
  serverCount: number,
  getVisit: (operation: HistoryOperation, index: number) => { server: string; time: number },
): Scenario {
  const endMs = (2 * history.operations.length + 1) * TIME_UNIT_MS
  const visits = history.operations.map((operation, i) => {
    const { server, time } = getVisit(operation, i)
    const [startMs = 0, arrivalMs = 0, returnMs = 0] = [operation.start, time, operation.end].map((at) =>
      Math.round(at * TIME_UNIT_MS),
    )
    return { ...operation, client: `c${operation.client + 1}`, server, startMs, arrivalMs, returnMs }
  })
  const delays = visits.flatMap(({ client, server, startMs, arrivalMs, returnMs }) =>
    [
      { from: client, to: server, delayMs: arrivalMs - startMs - DELAY_MS },
      { from: server, to: client, delayMs: returnMs - arrivalMs - DELAY_MS },
    ].map((link) => ({ atMs: startMs - 1, do: 'slowLink' as const, oneWay: true, ...link })),
  )
  return createPracticeScenario({
    title,
    question: 'Which value does each read return?',
    protocol: 'quorum',
    knobs: { readQuorum: 1, writeQuorum: 1, clientTimeoutMs: endMs },
    nodes: serverCount,
    clients: history.clients.map(({ name }, i) => ({ id: `c${i + 1}`, name })),
    network: { delayMs: [endMs, endMs], clientDelayMs: [DELAY_MS, DELAY_MS] },
    endMs,
    pace: 700,
    workload: visits.map(({ client, server, startMs, action, value }) => ({
      atMs: startMs,
      client,
      to: server,
      op: action,
      key: 'x',
      ...(action === 'write' && { value: Number(value) }),
    })),
    script: delays.toSorted((a, b) => a.atMs - b.atMs),
    beats: [{ atMs: 0, say: caption }],
  })
}

/** Runs the operations on one server, each at its point. The reads return whatever the register then holds. */
export const toSingleServerScenario = (history: HistoryCase, points: readonly number[], isValid: boolean): Scenario =>
  toRegisterScenario(
    history,
    isValid ? 'One server produces this history' : 'Your order on one server',
    isValid
      ? 'Each request takes effect when it reaches the server. That is its linearization point. Every read returns the same value as in the question.'
      : 'The requests reach the server in your order. Watch the responses: at least one read returns a different value than in the question.',
    1,
    (_, i) => ({ server: 'n1', time: points[i] ?? 0 }),
  )

/** Produces exactly the history on three replicas that never receive each other's writes in time. */
export const toStaleReplicasScenario = (history: HistoryCase): Scenario =>
  toRegisterScenario(
    history,
    'Stale replicas produce this history',
    'Each request waits for only one replica, and replication takes longer than this run. The replicas disagree, so the reads return values that one server could not return at these times.',
    3,
    ({ action, value, start, end }) => ({
      server: value === NIL_VALUE ? 'n3' : `n${value}`,
      time: action === 'write' ? start + DELAY_MS / TIME_UNIT_MS : end - DELAY_MS / TIME_UNIT_MS,
    }),
  )

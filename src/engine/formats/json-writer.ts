import type { HistoryCall, OperationHistory } from '#engine/checkers/history/history.ts'
import { microsToMs, type Micros, type OpOutcome } from '#engine/simulator/protocol.ts'

const statuses = { ok: 'ok', failed: 'fail', unknown: 'info' } as const satisfies Record<OpOutcome, string>

/** Formats a history as one line of JSON, which `readHistories` reads back unchanged. */
export function formatHistoryAsJson({ model, initial, calls, faults }: OperationHistory, id: string): string {
  const isTimed = calls.every(({ when }) => when.unit === 'us')
  return JSON.stringify({
    id,
    model,
    initial: initial === 'any' ? 'any' : initial.value,
    ops: calls.map(serializeCall),
    ...(faults.length > 0 && {
      faults: faults.map(({ text, from, to }) =>
        isTimed
          ? { text, fromMs: microsToMs(from), toMs: omitInfinity(microsToMs(to)) }
          : { text, fromLine: from, toLine: omitInfinity(to) },
      ),
    }),
  })
}

function serializeCall({ id, process, kind, key, input, output, outcome, start, end, when }: HistoryCall) {
  return {
    id,
    p: process,
    f: kind,
    k: key,
    call: start,
    ret: omitInfinity(end),
    status: statuses[outcome],
    v: input ?? undefined,
    // The reader rejects a generate that has a value and no `out`.
    out: kind === 'generate' && outcome === 'ok' ? output : (output ?? undefined),
    ...(when.unit === 'us' && { callMs: microsToMs(when.start), retMs: toOptionalMs(when.end) }),
    ...(when.unit === 'line' && { callLine: when.start, retLine: when.end }),
  }
}

const toOptionalMs = (at: Micros | undefined) => (at === undefined ? undefined : microsToMs(at))

const omitInfinity = (value: number) => (value === Infinity ? undefined : value)

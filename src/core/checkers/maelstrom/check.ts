import { groupBy } from '../../../lib/lists.ts'
import { byKey, type Call, type History, type ModelName } from '../history.ts'
import { numberOf } from '../linearizability/problem.ts'
import { jsonText } from '../literals.ts'
import { callText, contrast, valueText, whenAnswered, whenCalled } from '../operation-strings.ts'
import { counted } from '../strings.ts'
import { checkEventualCounter } from './counter.ts'
import type { Finding, WorkloadResult } from './result.ts'
import { checkEventualSet } from './set.ts'

interface Workload {
  readonly rule: string
  readonly check: (calls: readonly Call[], initial: number) => Finding
}

const eventualSet: Workload = {
  rule: 'The last read must contain every element that was acknowledged or read before it started. Earlier reads may be stale.',
  check: checkEventualSet,
}

const eventualCounter: Workload = {
  rule: 'Every final read must equal the sum of all acknowledged adds and any subset of the adds with an unknown outcome.',
  check: checkEventualCounter,
}

/** The workloads of Maelstrom (github.com/jepsen-io/maelstrom) that it checks for neither linearizability nor isolation. */
const workloads: Partial<Record<ModelName, Workload>> = {
  echo: { rule: 'Every echo request must get a response with the same payload.', check: checkEcho },
  'unique-ids': { rule: 'No two successful requests may return the same ID.', check: checkUniqueIds },
  broadcast: eventualSet,
  'g-set': eventualSet,
  'g-counter': eventualCounter,
  'pn-counter': eventualCounter,
}

/** Checks each key by Maelstrom's rule for the history's model. Undefined if the model is not one of these workloads. */
export function checkWorkload({ model, initial, calls }: History): WorkloadResult | undefined {
  const workload = workloads[model]
  if (!workload) return undefined
  const findings = [...byKey(calls)].map(([key, own]) => ({
    key,
    ...workload.check(own, initial === 'any' ? 0 : numberOf(initial.value)),
  }))
  const worst = findings.find(({ holds }) => holds === false) ?? findings.find(({ holds }) => holds === null)
  const { key, holds, why, operations } = worst ??
    findings[0] ?? { key: '', holds: null, why: 'The history has no operations.', operations: [] }
  const scope = findings.length < 2 ? '' : `${holds ? 'Every key passes. ' : ''}For ${key}: `
  return { holds, why: `${scope}${why}`, rule: `Maelstrom's rule for ${model}: ${workload.rule}`, operations }
}

/** Maelstrom also counts a request that failed or timed out as an error. */
function checkEcho(calls: readonly Call[]): Finding {
  const wrong = calls.filter(({ outcome, input, output }) => outcome !== 'ok' || jsonText(input) !== jsonText(output))
  const [first] = wrong
  if (!first)
    return {
      holds: true,
      why: `Every response has the payload of its request (${calls.length} checked).`,
      operations: [],
    }
  const [sent, received] = contrast(first.input, first.output)
  const result = first.outcome === 'ok' ? `returned ${received} ${whenAnswered(first)}` : 'got no successful response'
  return {
    holds: false,
    why: `${callText(first)} sent ${sent} ${whenCalled(first)}, but ${result}. Errors: ${wrong.length} of ${counted(calls.length, 'request')}.`,
    operations: wrong.map(({ id }) => id),
  }
}

function checkUniqueIds(calls: readonly Call[]): Finding {
  const generated = calls.filter(({ outcome }) => outcome === 'ok')
  if (generated.length === 0) return { holds: null, why: 'No request returned an ID.', operations: [] }
  const duplicates = [...groupBy(generated, ({ output }) => jsonText(output)).values()].filter(
    ({ length }) => length > 1,
  )
  const [first, second] = duplicates[0] ?? []
  if (!first || !second)
    return { holds: true, why: `Every ID is unique (${generated.length} checked).`, operations: [] }
  const more = duplicates.length > 1 ? ` ${duplicates.length} IDs are duplicated.` : ''
  return {
    holds: false,
    why: `The ID ${valueText(first.output)} is a duplicate: ${callText(first)} returned it ${whenAnswered(first)}, and ${callText(second)} returned it ${whenAnswered(second)}.${more}`,
    operations: [second.id, first.id],
  }
}

import { groupBy } from '../../lib/lists.ts'
import type { Call, History } from '../checkers/history.ts'
import { createLinearizabilityProblem, isInformativeRead, getTxnOps } from '../checkers/linearizability/problem.ts'
import { toJsonWithEdn } from '../checkers/edn-literals.ts'
import { describeInvocationTime } from '../checkers/operation-strings.ts'
import type { Value } from '../engine/protocol.ts'
import type { Told } from './parsed-history.ts'

/** Notes tell the user what the reader converted, ignored or guessed. */

/** One note with the number of affected operations and the place of the first, or none if no operation is affected. */
function noteOn(affected: readonly Pick<Call, 'when' | 'location'>[], text: string): readonly string[] {
  const [first] = affected
  if (!first) return []
  const count = affected.length === 1 ? '1 operation,' : `${affected.length} operations, the first`
  return [`${text} (${count} ${describeInvocationTime(first)}).`]
}

export const noteOnTold = (affected: readonly Told[], text: string): readonly string[] =>
  noteOn(
    affected.toSorted((a, b) => a.number - b.number).map(({ place }) => ({ when: place })),
    text,
  )

export function noteOnFields(ignored: ReadonlySet<string>): readonly string[] {
  const names = [...ignored].slice(0, 10).map((name) => name.slice(0, 40))
  return names.length === 0
    ? []
    : [`These fields are ignored: ${names.join(', ')}${ignored.size > 10 ? ' and others' : ''}.`]
}

/** Notes on the responses that the history's model does not take literally. */
export function notesOnModel(history: History): readonly string[] {
  const { model, initial, calls } = history
  const answered = calls.filter(({ outcome }) => outcome === 'ok')
  const reads = answered.filter(({ does }) => does === 'read')
  const readsWhere = (models: readonly History['model'][], passes: (output: Value) => boolean) =>
    models.includes(model) ? reads.filter(({ output }) => passes(output)) : []
  const first = initial === 'any' ? undefined : initial.value
  const usesNoInitial =
    (['mutex', 'echo', 'unique-ids'].includes(model) && first !== null) ||
    (['broadcast', 'g-set'].includes(model) && toJsonWithEdn(first ?? null) !== '[]')
  const needsNumber =
    model.endsWith('counter') && typeof first !== 'number' && (model !== 'counter' || first !== undefined)
  const needsList = /list|queue|^set$/.test(model) && first !== undefined && first !== null && !Array.isArray(first)
  return [
    ...noteOn(
      uncheckedNilReads(history),
      'A read of nil is not checked, because it can stand for any value here, as in Knossos',
    ),
    ...noteOn(
      readsWhere(initial === 'any' ? [] : ['kv'], (output) => output === null),
      'A read of nil counts as the empty string',
    ),
    ...noteOn(
      readsWhere(['list'], (output) => output !== null && !Array.isArray(output)),
      'A read that returns a single value counts as a read of the last element',
    ),
    ...noteOn(readsWhere(['set', 'g-set', 'broadcast'], hasDuplicates), 'Duplicates in a read count as one element'),
    ...noteOn(
      answered.filter(({ does, input, output }) => does === 'txn' && output === null && hasReadStep(input)),
      'The reads of a transaction whose completion has no value are not checked',
    ),
    ...(usesNoInitial ? [`The ${model} model ignores the initial value.`] : []),
    ...(needsList ? ['The initial value is not a list, so it counts as a list with one element.'] : []),
    ...(needsNumber ? ['The initial value is not a number, so the counter starts at 0.'] : []),
  ]
}

const hasDuplicates = (value: Value): boolean =>
  Array.isArray(value) && new Set(value.map((each: Value) => toJsonWithEdn(each))).size < value.length

const hasReadStep = (steps: Value): boolean =>
  Array.isArray(steps) && steps.some((step: readonly Value[]) => step[0] === 'read' || step[0] === 'select')

function uncheckedNilReads({ model, initial, calls }: History): readonly Call[] {
  const hasWildcards = initial === 'any' ? ['kv', 'list', 'set'] : []
  if (!['register', 'cas-register', 'multi-register', 'counter', ...hasWildcards].includes(model)) return []
  const objects = groupBy(calls, ({ key }) => (model === 'multi-register' ? '' : key))
  return [...objects.values()]
    .flatMap((own) => {
      const problem = createLinearizabilityProblem(model, initial, own)
      return problem.calls.filter((call) =>
        call.does === 'txn'
          ? getTxnOps(call).some(({ isRead, key, value }) => isRead && !isInformativeRead(problem, value, key))
          : call.does === 'read' && !isInformativeRead(problem, call.output),
      )
    })
    .sort((a, b) => a.start - b.start)
}

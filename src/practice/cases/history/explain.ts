import type { WorksheetAnswer, WorksheetAnswerSection, WorksheetViewState, TruncatedList } from '../case-kind.ts'
import type { OrderSearchResult } from '../order-search.ts'
import { toVerdictAnswer } from '../verdicts.ts'
import { getHistoryBarIds } from './draw.ts'
import { formatHistoryCall, type HistoryCase } from './notation.ts'
import { proveNoLegalOrder, type HistoryOrderRules } from './impossibility-proof.ts'
import {
  MAX_SEARCHED_OPERATIONS,
  precedesInProgramOrder,
  replaceNilWithInitialValues,
  sortHistoryByEnd,
  type PerClientOrderResult,
  type HistorySolution,
  type NilFreeOperation,
} from './solve.ts'

type Operations = readonly NilFreeOperation[]

const formatOrder = (operations: Operations, order: readonly number[] = []): string =>
  order.map((index) => operations[index]?.name).join(', ')

function explainNoOrder(
  operations: Operations,
  rules: HistoryOrderRules,
  found: OrderSearchResult | undefined,
): string {
  const prefix = formatOrder(operations, found?.longestPrefix)
  const stuck = 'every operation that may come next has a result that contradicts the value of its key'
  return (
    proveNoLegalOrder(operations, rules) ??
    (prefix === ''
      ? `No order can even begin: ${stuck}.`
      : `A search of all allowed orders gets furthest with ${prefix}. Then ${stuck}.`)
  )
}

export function explainLinearizability(history: HistoryCase, { evidence }: HistorySolution): string {
  const operations = replaceNilWithInitialValues(history)
  const { linearization, culprit } = evidence
  if (linearization?.count)
    return `The order ${formatOrder(operations, linearization.list[0])} is legal: every result matches the latest value of its key. It keeps each client’s order, and an operation that ends before another starts comes first.`
  const sorted = sortHistoryByEnd(operations)
  const readers =
    culprit === undefined ? sorted : sorted.slice(0, sorted.findIndex(({ index }) => index === culprit) + 1)
  return explainNoOrder(operations, { keepsRealTime: true, readers }, linearization)
}

export function explainSequentialConsistency(history: HistoryCase, { evidence }: HistorySolution): string {
  const operations = replaceNilWithInitialValues(history)
  const { sequentialOrder: found } = evidence
  return found?.count
    ? `The order ${formatOrder(operations, found.list[0])} keeps each client’s order, and every result matches the latest value of its key.${history.isTimed ? ' The order does not have to follow real time.' : ''}`
    : explainNoOrder(operations, { readers: operations }, found)
}

function explainOrders(noun: string, orders: TruncatedList<readonly string[]> | null): WorksheetAnswer[] {
  if (!orders)
    return [{ statement: `The ${noun}s were not counted`, verdict: 'undecided', reason: 'The search gave up.' }]
  const { count, list } = orders
  if (count === 0) return []
  const reason = `${count > list.length ? `The first ${list.length} are: ` : ''}${list.map((order) => order.join(', ')).join('; ')}.`
  return [{ statement: `${count} ${noun}${count === 1 ? '' : 's'}`, reason }]
}

function explainCulprit({ culprit, linearizable }: HistorySolution['fields']): WorksheetAnswer[] {
  if (linearizable !== false) return []
  if (culprit === null)
    return [{ statement: 'The first violation was not found', verdict: 'undecided', reason: 'The search gave up.' }]
  const reason = `Take the operations in the order in which they end. The history is linearizable until ${culprit} returns. Then it is not, even if operations that are still running take effect.`
  return [{ statement: `The first violation is ${culprit}`, reason }]
}

function explainViews(history: HistoryCase, { fields, evidence }: HistorySolution): WorksheetAnswer[] {
  if (history.operations.some(({ action }) => action === 'cas' || action === 'failed-cas'))
    return [
      {
        statement: 'Causal and PRAM consistency do not apply',
        reason: 'They are defined for reads and writes, and this history has a compare-and-set.',
      },
    ]
  const operations = replaceNilWithInitialValues(history)
  const getName = (client: number) => history.clients[client]?.name
  const getOwn = (client: number) => operations.filter((operation) => operation.client === client)
  const listViews = (views: readonly PerClientOrderResult[] | undefined, kept: string) => {
    const orders = views?.map(
      ({ client, found }) => `${getName(client)} sees ${formatOrder(operations, found.list[0])}.`,
    )
    return orders
      ? `Each client can see its own operations and all writes in a legal order that keeps ${kept}. ${orders.join(' ')}`
      : `Sequential consistency implies it: all clients can see the writes as in the order ${formatOrder(operations, evidence.sequentialOrder?.list[0])}.`
  }
  const lacksView = (client: number, kept: string) =>
    `${getName(client)} cannot see its own operations and all writes in a legal order that keeps ${kept}.`

  function explainPram(): string {
    const failed = evidence.pramViews?.find(({ found }) => found.count === 0)
    if (!failed) return listViews(evidence.pramViews, 'each client’s order')
    const proof = explainNoOrder(operations, { readers: getOwn(failed.client) }, failed.found)
    return `${lacksView(failed.client, 'each client’s order')} ${proof}`
  }

  function explainCausal(): string {
    const kept = 'the causal order (each client’s order, and each write before the reads of its value)'
    if (fields.causal) return listViews(evidence.causalViews, kept)
    if (!fields.pram) return 'Causal consistency requires PRAM consistency, which this history violates.'
    for (const { client } of evidence.pramViews ?? []) {
      const proof = proveNoLegalOrder(operations, { readers: getOwn(client), keepsReadsFrom: true })
      if (proof) return `${lacksView(client, kept)} ${proof}`
    }
    return `For every choice of the write behind each read, either ${kept} has a cycle, or some client has no legal order that keeps it.`
  }

  return [
    toVerdictAnswer('causally consistent', fields.causal, explainCausal),
    toVerdictAnswer('PRAM (FIFO) consistent', fields.pram, explainPram),
  ]
}

function explainOperation(history: HistoryCase, index: number): WorksheetAnswerSection[] {
  const operations = index < 0 ? [] : replaceNilWithInitialValues(history)
  const selected = operations[index]
  if (!selected) return []
  const precedes = (a: NilFreeOperation, b: NilFreeOperation) => precedesInProgramOrder(a, b) || a.end < b.start
  const list = (statement: string, test: (other: NilFreeOperation) => boolean): WorksheetAnswer => {
    const names = operations.filter((other) => other !== selected && test(other)).map(({ name }) => name)
    return { statement: `${statement}: ${names.join(', ') || 'none'}` }
  }
  const basis = history.isTimed ? 'in real time' : 'on the same client'
  const answers = [
    list(`Before ${selected.name} ${basis}`, (other) => precedes(other, selected)),
    list(`After ${selected.name} ${basis}`, (other) => precedes(selected, other)),
    ...(history.isTimed
      ? [list(`Concurrent with ${selected.name}`, (other) => !precedes(other, selected) && !precedes(selected, other))]
      : []),
  ]
  return [{ title: `${selected.name}: ${formatHistoryCall(history.operations[index] ?? selected)}`, answers }]
}

export function explainHistoryCase(
  history: HistoryCase,
  solution: HistorySolution,
  view: WorksheetViewState,
): readonly WorksheetAnswerSection[] {
  const { fields } = solution
  if (fields.operations.length > MAX_SEARCHED_OPERATIONS) {
    const reason = `The search gave up, because the history has more than ${MAX_SEARCHED_OPERATIONS} operations.`
    return [{ title: 'Consistency', answers: [{ statement: 'Undecided', verdict: 'undecided', reason }] }]
  }
  const linearizability: WorksheetAnswer[] = history.isTimed
    ? [
        toVerdictAnswer('linearizable', fields.linearizable, () => explainLinearizability(history, solution)),
        ...explainCulprit(fields),
        ...(fields.linearizable ? explainOrders('linearization', fields.linearizations) : []),
      ]
    : [
        {
          statement: 'Linearizability does not apply',
          reason: 'It depends on real time. Add a start and an end to every operation, as in W(x)8 [0,10].',
        },
      ]
  const sequential = [
    toVerdictAnswer('sequentially consistent', fields.sequential, () =>
      explainSequentialConsistency(history, solution),
    ),
    ...(fields.sequential ? explainOrders('legal sequential order', fields.sequentialOrders) : []),
  ]
  return [
    ...explainOperation(history, getHistoryBarIds(history).indexOf(view['selected'] ?? '')),
    { title: 'Linearizability', answers: linearizability },
    { title: 'Sequential consistency', answers: sequential },
    { title: 'Causal and PRAM consistency', answers: explainViews(history, solution) },
  ]
}

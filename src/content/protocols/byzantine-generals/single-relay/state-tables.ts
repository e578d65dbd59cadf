import type { StateTable, StateTableCell, StateTableInput } from '../../../../core/engine/state-table-types.ts'
import { getCommander, type SingleRelayState } from './definitions.ts'
import { getBattlePlanDisplayStatus } from './view.ts'

/** With more generals than this, the orders are abbreviated so that the columns fit. */
const MAX_GENERALS_UNABBREVIATED = 5
const MAX_COLUMNS = 40

/** Describes a lie about the current order, if the lieutenants' values show one. */
function describeLie(lieutenants: readonly SingleRelayState[]): string | undefined {
  const current = Math.max(...lieutenants.map(({ number }) => number))
  const informed = lieutenants.filter(({ number }) => number === current)
  for (const general of informed) {
    const commander = getCommander(general)
    const received = general.receivedOrders[commander]
    if (received === undefined) continue
    for (const { self, receivedOrders } of informed) {
      const relayed: string = receivedOrders[general.self] ?? received
      const ordered: string = receivedOrders[commander] ?? received
      if (relayed !== received) return `${general.self} received “${received}” but relayed “${relayed}” to ${self}.`
      if (ordered !== received) return `${commander} sent “${received}” to ${general.self} but “${ordered}” to ${self}.`
    }
  }
  return undefined
}

/** Shows each lieutenant's vector v, as in §3 of the paper. */
export function getSingleRelayStateTable({ servers }: StateTableInput<SingleRelayState>): StateTable {
  const lieutenants = servers.slice(1)
  const columns = lieutenants.slice(-MAX_COLUMNS)
  const isAbbreviated = servers.length > MAX_GENERALS_UNABBREVIATED
  const getCell = (general: SingleRelayState, lieutenant: string): StateTableCell | null => {
    const sender = lieutenant === general.self ? getCommander(general) : lieutenant
    const plan = general.receivedOrders[sender]
    if (plan === undefined) return null
    return {
      text: isAbbreviated ? plan.charAt(0).toUpperCase() : plan,
      ...(!isAbbreviated && { detail: `from ${sender}` }),
      status: getBattlePlanDisplayStatus(general, plan),
      description: `${general.self} received “${plan}” from ${sender}.`,
    }
  }
  const lie = describeLie(lieutenants.map(({ context }) => context))
  return {
    title: 'Orders received',
    columns: [...columns.map(({ id }) => ({ label: `v[${id}]`, isSeries: true as const })), { label: 'decision' }],
    rows: servers.map(({ id, context }) => ({
      label: id,
      cells: [
        ...columns.map((column) => getCell(context, column.id)),
        context.decision && { text: context.decision, detail: `order ${context.number}` },
      ],
    })),
    legend: { open: 'not decided yet', doubt: 'tie', out: 'outvoted' },
    footnote: `${lie ?? 'v[j] is the order that lieutenant j claims to have received.'}${isAbbreviated ? ' A is attack, R is retreat.' : ''}`,
  }
}

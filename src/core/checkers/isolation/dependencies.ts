import { groupBy } from '../../../lib/lists.ts'
import type { Value } from '../../engine/protocol.ts'
import type { Anomaly } from './anomalies.ts'
import { drawColumn, drawGiven } from './chains.ts'
import { columnOf } from './column.ts'
import { mayHaveCommitted } from './effects.ts'
import { Drawing, firstFrom, kinds } from './graph.ts'
import type { Graph } from './graph.ts'
import { lineageGiven, lineageRead } from './lineage.ts'
import type { Lineage } from './lineage.ts'
import { cyclicVersions } from './order-anomalies.ts'
import { drawRegister } from './registers.ts'
import { drawSelections } from './selections.ts'
import type { Survey } from './survey.ts'
import type { Txn } from './steps.ts'

/** The order of each key's versions, oldest first, without the initial one; of a list that of its elements. */
export type Versions = ReadonlyMap<string, readonly Value[]>

interface Dependencies {
  readonly graph: Graph
  /** Where versions have no order, and rows that were not found though they must have been. */
  readonly anomalies: readonly Anomaly[]
}

/** The serialization graph of the transactions that were not rolled back. */
export function dependenciesOf(survey: Survey, versions: Versions | undefined): Dependencies {
  const drawing = new Drawing(survey.txns.length)
  const anomalies: Anomaly[] = []
  const lineages: Lineage[] = []
  for (const key of survey.keys) {
    const given = versions?.get(key)
    if (survey.selections.length > 0) lineages.push(given ? lineageGiven(key, given, survey) : lineageRead(key, survey))
    if (given) drawGiven(key, given, survey, drawing)
    else if (survey.isLists) drawColumn(survey.columns.get(key) ?? columnOf(key, []), survey, drawing)
    else {
      const cycle = drawRegister(key, survey, drawing)
      if (cycle.length > 0) anomalies.push(cyclicVersions(key, cycle))
    }
  }
  anomalies.push(...drawSelections(lineages, survey, drawing))
  drawTimes(survey.txns.filter(mayHaveCommitted), drawing)
  return { graph: drawing.done(), anomalies }
}

/** Draws what sessions and real time say of transactions. */
function drawTimes(txns: readonly Txn[], drawing: Drawing): void {
  const byStart = txns.toSorted((a, b) => a.start - b.start)
  for (const own of groupBy(byStart, ({ process }) => process).values()) {
    for (const [place, txn] of own.entries()) {
      const next = own[place + 1]
      if (next && txn.end < next.start) {
        drawing.link(txn.index, next.index, kinds.process, { at: next.start })
      }
    }
  }
  const starts = byStart.map(({ start }) => start)
  const members = byStart.map(({ index, start }) => ({ to: index, fact: { at: start } }))
  const gate = drawing.gate(kinds.realtime, members)
  for (const { index, end } of byStart) {
    const place = firstFrom(starts, end)
    if (place < starts.length) drawing.enter(index, gate, place, { at: end })
  }
}

import { partitionPoint } from '../../../lib/lists.ts'
import { sessionOf } from '../operation-strings.ts'
import { latestSeen, nothingBetween } from './latest.ts'
import { Precedence } from './precedence.ts'
import { sightingsOf } from './sightings.ts'
import type { Sightings } from './sightings.ts'
import type { Step, Task, Target } from './task.ts'
import type { Value } from '../../engine/protocol.ts'
import { writtenBy } from '../session-guarantees/objects.ts'
import { elementsOf, isWhole } from '../session-guarantees/whole-reads.ts'

/**
 * What must come before what, given what reads saw. Of whole lists and sets that is all there is to know: if it is no
 * contradiction, an order exists. Of registers more may follow from trying (Gibbons & Korach 1997: it is NP-complete).
 * `ghost` is a read of what nobody wrote.
 */
export function infer(task: Task): { readonly precedence: Precedence; readonly ghost?: Step } {
  const precedence = new Precedence(task)
  goOn(task, precedence)
  const sightings = task.targets.flatMap((target, place) => sightingsOf(target, place, task) ?? [])
  const ghost = sightings.find((each) => each.ghost)?.ghost
  if (ghost) return { precedence, ghost }
  for (const each of sightings) if (each.target.kind !== 'register') orderByWholeReads(each, precedence)
  const latest = sightings.map((each) => latestSeen(each, precedence))
  for (let isNews = true; isNews && !precedence.isContradiction;) {
    isNews = precedence.carryOn()
    for (const each of latest) if (nothingBetween(each, precedence)) isNews = true
  }
  return { precedence }
}

/** A client that was not answered goes on as another process, after all that it was answered before. */
function goOn({ steps }: Task, precedence: Precedence): void {
  const last = new Map<string, Step>()
  for (const to of steps) {
    const session = sessionOf(to.call)
    const from = last.get(session)
    if (from && from.lane !== to.lane) precedence.add({ from, to })
    if (to.isAnswered) last.set(session, to)
  }
}

/** What a read of a whole list or set shows came before it, in a list in that order, and what it does not show came after it. */
function orderByWholeReads({ target, reads, writes, writerOf }: Sightings, precedence: Precedence): void {
  const { whole, kind } = target
  const isList = kind === 'list'
  const firstMissing = writes.map((own) => missingIn(own, target))
  /** How far along the longest the order is known. */
  let known = 0
  for (const read of reads.filter(({ call }) => isWhole(call))) {
    const elements = elementsOf(read.call)
    const agreed = whole.agreed(read.call)
    let last: Step | undefined
    for (let i = isList ? Math.max(Math.min(known, agreed) - 1, 0) : 0; i < elements.length; i++) {
      const write = writerOf(elements[i] as Value)
      if (write === undefined) continue
      if (isList && last) precedence.add({ from: last, to: write, because: read })
      if (!isList) precedence.add({ from: write, to: read })
      last = write
    }
    if (isList) known = Math.max(known, agreed)
    for (const missing of firstMissing) {
      const to = missing(read)
      if (to) precedence.add({ from: read, to })
    }
  }
}

/** Finds the first of these writes of one lane that a read does not show. */
function missingIn(own: readonly Step[], { whole }: Target): (read: Step) => Step | undefined {
  /** How far along the longest one must read to see them all, up to each. */
  const reach: number[] = []
  for (const { call } of own) reach.push(Math.max(reach.at(-1) ?? -1, whole.placeInLongest(writtenBy(call))))
  return ({ call }) => {
    const agreed = whole.agreed(call)
    if (elementsOf(call).length > agreed) return own.find((each) => whole.placeOf(writtenBy(each.call), call) < 0)
    return own[partitionPoint(reach, (each) => each < agreed)]
  }
}

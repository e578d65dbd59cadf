import type { StepInfo, Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { commanderOf, officersOf, planIn } from './definitions.ts'
import type { General, GeneralsMessage, Plan } from './definitions.ts'

/** The last order, as somebody sees it who hears every word. */
interface Council {
  readonly number: number
  readonly commander: NodeId
  readonly ordered: Plan
  readonly officers: readonly NodeId[]
  /** What each officer was told by the commander. */
  readonly told: Readonly<Record<NodeId, Plan>>
  /** Who has said anything else than it ordered, or was told. */
  readonly liars: readonly NodeId[]
  /** An order before this one was honest. */
  readonly wasHonest: boolean
  readonly did: Readonly<Record<NodeId, Plan>>
}

const isHonest = (h: Council | null): boolean => h !== null && (h.wasHonest || !h.liars.includes(h.commander))

/** After a general's step; the same where nothing was said or done. */
function follow(
  h: Council | null,
  event: StepInfo,
  before: NodeState<General>,
  after: NodeState<General>,
): Council | null {
  const { id, context } = after
  const { number, does } = context
  const commander = commanderOf(context)
  if (id === commander) {
    // A commander that lost its disk reuses numbers, so a new order is recognized by the change of its own number.
    if (does === null || number === before.context.number) return h
    const wasHonest = isHonest(h)
    const officers = officersOf(context)
    return { number, commander, ordered: does, officers, told: {}, liars: [], wasHonest, did: {} }
  }
  if (h === null || number !== h.number) return h
  const heard = hearing(h, id, event)
  return does === null || heard.did[id] === does ? heard : { ...heard, did: { ...heard.did, [id]: does } }
}

function hearing(h: Council, id: NodeId, { from, message }: StepInfo): Council {
  const said = message as GeneralsMessage | undefined
  if (from === undefined || (said?.type !== 'order' && said?.type !== 'report') || said.number !== h.number) return h
  const isOrder = said.type === 'order'
  const plan = planIn(said)
  const isLie = plan !== (isOrder ? h.ordered : h.told[from])
  if (!isLie && (!isOrder || h.told[id] !== undefined)) return h
  return {
    ...h,
    // An officer acts on the first copy of an order and ignores later ones.
    told: isOrder ? { [id]: plan, ...h.told } : h.told,
    liars: isLie && !h.liars.includes(from) ? [...h.liars, from] : h.liars,
  }
}

const loyalIn = ({ did, liars }: Council): readonly (readonly [NodeId, Plan])[] =>
  Object.entries(did).filter(([id]) => !liars.includes(id))

/** Lamport, Shostak & Pease 1982, §1: IC1 and IC2. Of liars nothing is promised. */
const keeps = (
  id: string,
  title: string,
  breach: (h: Council) => { readonly why: string; readonly nodes: readonly NodeId[] } | undefined,
): Invariant<Council | null, General> => ({
  id,
  title,
  start: () => null,
  step(before, event, was, after) {
    const h = follow(before, event, was, after)
    const violation = h === null || h.did === before?.did ? undefined : breach(h)
    return violation ? { state: h, violation } : { state: h }
  },
  // Another order is another matter.
  isResolved: (_violation, _before, _after, h) => h === null || breach(h) === undefined,
  whyOpen(h) {
    const waiting = h?.officers.find((officer) => h.did[officer] === undefined && !h.liars.includes(officer))
    return waiting && `${waiting} has not made up its mind.`
  },
})

export const invariants = [
  keeps('officers-agree', 'All honest officers do the same', (h) => {
    const [first, ...others] = loyalIn(h)
    const other = others.find(([, plan]) => plan !== first?.[1])
    if (first === undefined || other === undefined) return undefined
    return {
      why: `${first[0]} chose to ${first[1]}, and ${other[0]} to ${other[1]}.`,
      nodes: [first[0], other[0]],
    }
  }),
  {
    ...keeps('order-obeyed', 'Honest officers do what an honest commander orders', (h) => {
      const { commander, ordered, liars } = h
      const astray = liars.includes(commander) ? undefined : loyalIn(h).find(([, plan]) => plan !== ordered)
      if (astray === undefined) return undefined
      const [officer, plan] = astray
      return {
        why: `${commander} ordered: ${ordered}. ${officer} chose to ${plan}.`,
        nodes: [commander, officer],
      }
    }),
    whyVacuous: (h: Council | null) =>
      isHonest(h) ? undefined : h === null ? 'Nobody has given an order.' : `${h.commander} lied.`,
  },
]

interface Doings {
  readonly ordered: Plan | null
  /** What each officer does now, also while a new order is on its way. */
  readonly did: Readonly<Record<NodeId, Plan | null>>
}

/** Officers who do not do what the commander does, whoever has lied. Whoever still waits does not, either. */
const astray: Metric<Doings, General> = {
  id: 'astray',
  title: 'Officers who do not do as the commander does',
  unit: 'officers',
  start: () => ({ ordered: null, did: {} }),
  step(h, _event, _before, { id, context }) {
    const { does } = context
    if (commanderOf(context) === id) return does === h.ordered ? h : { ...h, ordered: does }
    return does === h.did[id] ? h : { ...h, did: { ...h.did, [id]: does } }
  },
  value: ({ ordered, did }) => (ordered === null ? null : Object.values(did).filter((plan) => plan !== ordered).length),
}

/** Orders and reports that have arrived. */
const wordsHeard: Metric<number, General> = {
  id: 'wordsHeard',
  title: 'Orders and reports heard',
  unit: 'messages',
  start: () => 0,
  step: (h, { type }) => (type === 'order' || type === 'report' ? h + 1 : h),
  value: (h) => h,
}

export const measures = [astray, wordsHeard]

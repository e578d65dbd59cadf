import type { WriteDurability } from '../../../core/checkers/write-status.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getHiddenNodes } from '../../../runtime/player/spoilers.ts'
import type { Collection, ItemState } from '../../../core/engine/visuals.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { getVisuals, getCollections } from '../../../view-model/scene/protocol-view-cache.ts'
import { formatRequest } from '../../../view-model/scene/format-requests.ts'
import { rangeText } from './groups.ts'
import { isFresh } from './settled.ts'
import { isAskingQuestion } from '../../../ui/state/is-asking-question.ts'
import { strings } from './strings.ts'

/** Writes that follow each other and are on the same servers, as far confirmed on each. */
export interface Span {
  /** The last of them. */
  readonly op: string
  readonly ops: readonly string[]
  readonly text: string
  readonly fate: WriteDurability['fate']
}

export interface Holder {
  readonly id: string
  readonly name: string
  readonly isDown: boolean
  /** One a span, as its log has it; undefined: it has nothing of it. */
  readonly has: readonly (ItemState | undefined)[]
}

export interface Holdings {
  readonly spans: readonly Span[]
  readonly holders: readonly Holder[]
}

interface Building extends Span {
  readonly texts: string[]
  readonly ops: string[]
  readonly has: Holder['has']
}

/** Who has which of the clients' writes; undefined where servers keep no log of them. */
export function holdingsAt(player: Player): Holdings | undefined {
  const run = player.run()
  const { plan } = run
  const servers = player.world().nodes.flatMap(({ state: now, client }) => (client ? [] : [now]))
  const hidden = getHiddenNodes(player)
  const seen = servers.filter(({ id }) => !hidden.nodes.has(id))
  const keepsLog = servers.some((node) =>
    getCollections(plan.protocol, node).some(({ key, items: things }) => key === 'log' && things.length > 0),
  )
  if (!keepsLog) return undefined
  const fates = run.writeStatusesAt(player.getState().moment)
  const logs = seen.map((node) => ({ node, states: statesIn(getCollections(plan.protocol, node)) }))
  // Where each server has a part of the data, writes to different parts are in no one order.
  const isInParts = servers.some((node) =>
    getVisuals(plan.protocol, node).some((mark) => mark.is === 'tie' && mark.as === 'part'),
  )
  const spans: Building[] = []
  for (const { op, calledAt } of player.world().operations) {
    const of = fates.get(op.id)
    if (!of || of.liveOn.length + of.inactiveOn.length === 0) continue
    // Who has it lies on the stage; that it is in danger may be what is asked.
    const fate = of.fate === 'atRisk' && isAskingQuestion(player) ? 'kept' : of.fate
    const has = logs.map(({ node, states }): ItemState | undefined => {
      if (!of.liveOn.includes(node.id) && !of.inactiveOn.includes(node.id)) return undefined
      return states.get(op.id) ?? (of.liveOn.includes(node.id) || node.up === 'down' ? 'plain' : 'out')
    })
    const alike = (isInParts ? spans : spans.slice(-1)).find(
      (span) => span.fate === fate && span.has.join() === has.join(),
    )
    if (isFresh(calledAt, player) && !alike) continue
    const text = formatRequest(op, plan)
    if (alike) {
      alike.texts.push(text)
      alike.ops.push(op.id)
    } else spans.push({ op: op.id, ops: [op.id], text, texts: [text], fate, has })
  }
  return {
    spans: spans.map(({ ops, texts, fate }) => ({ op: ops.at(-1) ?? '', ops, text: spanText(texts), fate })),
    holders: seen.map(({ id, up }, place) => ({
      id,
      name: getNodeName(plan, id),
      isDown: up === 'down',
      has: spans.map(({ has }) => has[place]),
    })),
  }
}

/** As the stage draws it: what lies in several places counts in the first. */
const statesIn = (places: readonly Collection[]): ReadonlyMap<string, ItemState> =>
  new Map(
    places
      .toReversed()
      .flatMap(({ items: things }) =>
        things.flatMap(({ op, state = 'plain' }) => (op === undefined ? [] : [[op, state] as const])),
      ),
  )

const LONGEST = 16

/** Of several clients' writes the number says more than the first and the last. */
function spanText(texts: readonly string[]): string {
  const text = rangeText(texts)
  return text.length > LONGEST && texts.length > 1 ? strings.writes({ count: texts.length }) : text
}

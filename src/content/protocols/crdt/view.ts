import type { ReplicaEntry, MessageLabel, NodeId, NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { CrdtMessage, Gossip, Replica } from './definitions.ts'
import { entryNamesOf, shareOf } from './types/counter.ts'
import type { Counter } from './types/counter.ts'
import type { Register } from './types/register.ts'
import type { OrSet } from './types/set.ts'
import { effectsOf, shownOf, sizeOf, textOf } from './types/state.ts'

// ---------------------------------------------------------------- nodes

export const view = ({ context }: NodeState<Replica>): View => ({
  kind: 'other',
  label: summary(context),
})

const MOST_NAMED = 2

/** `likes = 5`. */
function summary({ disk }: Replica): string {
  const shown = shownOf(disk.state)
  const named = shown.slice(0, MOST_NAMED).map(([key, value]) => `${key} = ${textOf(value)}`)
  return [...named, ...(shown.length > MOST_NAMED ? ['…'] : [])].join(', ') || 'empty'
}

/** Each counter by its entries, each set by its elements, the removed ones struck out, and all registers by their keys. */
export function marks({ context }: NodeState<Replica>): readonly Visual[] {
  const { counters, sets, registers, siblings } = context.disk.state
  return [
    ...Object.entries(counters).map(([key, counter]) =>
      createRow(`counter ${key}`, `Counter ${key}`, entriesOf(key, counter)),
    ),
    ...Object.entries(sets).map(([key, set]) => createRow(`set ${key}`, `Set ${key}`, elementsOf(key, set))),
    createRow('registers', 'Registers', Object.entries(registers).map(registerThing)),
    ...Object.entries(siblings).map(([key, { adds }]) =>
      createRow(`register ${key}`, `Register ${key}`, elementsOf(key, { adds, removed: {} })),
    ),
  ]
}

const entriesOf = (key: string, counter: Counter): readonly Item[] =>
  entryNamesOf(counter).map((entry): Item => {
    const [up, down] = [counter.plus[entry]?.sum ?? 0, counter.minus[entry]?.sum ?? 0]
    return {
      at: entry,
      text: down === 0 ? String(up) : `${up} − ${down}`,
      description: `${entry} has counted ${up} up and ${down} down in ${key}.`,
    }
  })

/** Elements that look the same share a column. One that was added again is there. */
function elementsOf(key: string, { adds, removed }: OrSet): readonly Item[] {
  const things = new Map<string, Item>()
  for (const { element, op } of Object.values(removed)) {
    const text = nameOf(element)
    things.set(text, { at: text, text, state: 'out', description: `${text} was removed from ${key}.`, op })
  }
  for (const { element, op } of Object.values(adds)) {
    const text = nameOf(element)
    things.set(text, { at: text, text, description: `${text} is in ${key}.`, op })
  }
  return [...things.values()]
}

const nameOf = (element: Value): string => (element === '' ? '""' : textOf(element))

const registerThing = ([key, { value, op }]: readonly [string, Register]): Item => ({
  at: key,
  text: textOf(value),
  description: `${key} = ${textOf(value)}.`,
  op,
})

export const replica = ({ context }: NodeState<Replica>): readonly ReplicaEntry[] => effectsOf(context.disk.state)

export const owes = ({ context }: NodeState<Replica>): readonly NodeId[] =>
  Object.entries(context.owed).flatMap(([id, { confirmed }]) => (confirmed ? [] : [id]))

// ---------------------------------------------------------------- messages

export function label(sent: CrdtMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'gossip':
      return {
        text: news(sent),
        routine: sizeOf(sent.state) === 0,
        carries: effectsOf({ ...sent.state, counters: {} }).flatMap(({ op }) => op ?? []),
      }
    case 'gossipAck':
      return { text: 'got it', routine: true }
    default:
      return undefined
  }
}

/** What it brings: of a counter its entries, of the rest what is shown of it. */
function news({ state }: Gossip): string {
  const entries = Object.entries(state.counters).flatMap(([key, counter]) =>
    entryNamesOf(counter).map((entry) => `${key}.${entry} = ${shareOf(counter, entry)}`),
  )
  const rest = shownOf({ ...state, counters: {} }).map(([key, value]) => `${key} = ${textOf(value)}`)
  const [first, ...more] = [...entries, ...rest]
  if (first === undefined) return 'no news'
  return more.length === 0 ? first : `${first} + ${more.length} more`
}

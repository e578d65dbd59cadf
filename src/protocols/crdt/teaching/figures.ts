import { createCards, getDrawnServerIds, type Card, type CardCell, type CardsFigure, type FigureInput } from '#kit'
import { emptyPnCounter, formatValues, getReplicaIds, pnCounterValue } from '../data-types.ts'
import type { State } from '../replica.ts'

const bare = (text: string): CardCell => ({ text, style: 'bare' })

/** Shows a counter as the sum of its entries. The values of all other keys are in the note. */
function getCounterCard({ disk: { state }, mergedEntries }: State, key: string, input: FigureInput): Card {
  const { [key]: counter = emptyPnCounter, ...counters } = state.counters
  const ids = [...new Set([...getDrawnServerIds(input), ...getReplicaIds(counter)])]
  const entries = ids.map((id): CardCell => {
    const up = counter.plus[id]?.sum ?? 0
    const down = counter.minus[id]?.sum ?? 0
    return {
      text: down === 0 ? String(up) : `${up} − ${down}`,
      detail: id.replace(/^[^@]+/, input.nameOf),
      style: mergedEntries[key]?.includes(id) ? 'changed' : undefined,
    }
  })
  const terms = entries.flatMap((entry, i) => (i === 0 ? [entry] : [bare('+'), entry]))
  return {
    title: `Counter ${key}`,
    as: 'tall',
    cells: [...terms, bare(`= ${pnCounterValue(counter)}`)],
    note: formatValues({ ...state, counters })
      .slice(0, 3)
      .join(', '),
  }
}

function getCardsFigure(input: FigureInput): CardsFigure {
  const keys = input.servers.flatMap(({ context }) => Object.keys((context as State).disk.state.counters))
  const [key = 'x'] = keys.toSorted()
  return {
    shape: 'polygon',
    servers: getDrawnServerIds(input),
    cards: createCards<State>(input, ({ context }) => getCounterCard(context, key, input)),
    footnote: 'Blue entries are the last ones that a merge changed.',
  }
}

export const figures = { cards: getCardsFigure }

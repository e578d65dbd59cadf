import { getStateAndAncestors, type DrawableStatechart, type DrawableTransition } from './model.ts'

/**
 * An arrow in a statechart drawing. It stands for all transitions between two sibling states, including those into
 * states nested in the target.
 */
export interface TransitionArrow {
  readonly id: string
  /** The parent state in which the arrow is drawn, or `null` for the root. */
  readonly scope: string | null
  /** The source state, or `null` for any state inside `scope`. */
  readonly from: string | null
  /** The target state. Equal to `from` for a self-transition. */
  readonly to: string
  readonly transitions: readonly DrawableTransition[]
}

export function buildTransitionArrows(chart: DrawableStatechart): readonly TransitionArrow[] {
  const arrows = new Map<string, TransitionArrow>()
  for (const transition of chart.transitions) {
    const ends = getArrowEnds(chart, transition)
    if (!ends) continue
    const id = `${ends.scope ?? ''}: ${ends.from ?? ''}→${ends.to}`
    const transitions = [...(arrows.get(id)?.transitions ?? []), transition]
    arrows.set(id, { id, ...ends, transitions })
  }
  return [...arrows.values()]
}

function getArrowEnds(
  chart: DrawableStatechart,
  { from, to }: DrawableTransition,
): Pick<TransitionArrow, 'scope' | 'from' | 'to'> | undefined {
  if (to === null) return undefined
  // Paths from the root to each state.
  const source = from === null ? [] : getStateAndAncestors(chart, from).toReversed()
  const target = getStateAndAncestors(chart, to).toReversed()
  const isSelfTransition = from === to
  const shared = source.findIndex((id, depth) => id !== target[depth])
  const depth = isSelfTransition ? source.length - 1 : shared < 0 ? source.length : shared
  const scope = source[depth - 1] ?? null
  const initial = chart.initials.find(({ parent }) => parent === scope)
  const entered = target[depth] ?? initial?.target
  return entered === undefined ? undefined : { scope, from: source[depth] ?? null, to: entered }
}

export const getTransitionLabel = ({ event, guard, otherwise }: DrawableTransition): string =>
  event ?? `[${guard ?? (otherwise ? 'else' : 'immediately')}]`

/** Returns an arrow's label: each event with its guard. Several events with the same guard are listed as that guard. */
export function getArrowLabelLines({ transitions }: TransitionArrow, maxChars: number): readonly string[] {
  const labels = transitions.map((transition) => {
    const { event, guard } = transition
    const isShared = transitions.some((other) => other.guard === guard && other.event !== event)
    if (guard === null) return getTransitionLabel(transition)
    return event === null || isShared ? `[${guard}]` : `${event}\n[${guard}]`
  })
  return [...new Set(labels)]
    .join(',\n')
    .split('\n')
    .flatMap((text) => wrapWords(text, maxChars))
}

/** Wraps text at spaces into lines of at most `maxChars` characters. A longer word gets its own line. */
export function wrapWords(text: string, maxChars: number): readonly string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const line = lines.pop()
    const longer = line === undefined ? word : `${line} ${word}`
    if (line === undefined || longer.length <= maxChars) lines.push(longer)
    else lines.push(line, word)
  }
  return lines
}

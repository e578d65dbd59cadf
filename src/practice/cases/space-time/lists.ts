import { joinWithAnd } from '#engine/lib/format-text.ts'
import { formatDiagramMessage, type DiagramMessage, type SpaceTimeCase } from './model.ts'

/** Lists in an answer. They are complete for any diagram that fits on a page. `solve --json` never shortens one. */

const MAX_LISTED_ITEMS = 40

const shorten = (items: readonly string[], rest: (count: number) => string): readonly string[] =>
  items.length > MAX_LISTED_ITEMS + 1
    ? [...items.slice(0, MAX_LISTED_ITEMS), rest(items.length - MAX_LISTED_ITEMS)]
    : items

export const listNames = (names: readonly string[] = []): string =>
  shorten(names, (count) => `and ${count} more`).join(', ') || 'none'

export const listMessages = (messages: readonly DiagramMessage[]): string =>
  listNames(messages.map(formatDiagramMessage))

export const joinReasons = (reasons: readonly string[]): string =>
  shorten(reasons, (count) => `There are ${count} more.`).join(' ')

export const describePosition = ({ processes }: SpaceTimeCase, process: number, count: number): string =>
  count === 0 ? 'at its start' : `after ${processes[process]?.events[count - 1]?.name}`

export const describeFrontier = (diagram: SpaceTimeCase, counts: readonly number[]): string =>
  joinWithAnd(counts.map((count, p) => `${diagram.processes[p]?.name} ${describePosition(diagram, p, count)}`))

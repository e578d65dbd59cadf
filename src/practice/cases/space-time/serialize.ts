import { groupBy } from '#engine/lib/lists.ts'
import { countCutEventsPerProcess, type SpaceTimeCase, type ParsedDiagramProcess } from './model.ts'

function printProcess({ name, events, checkpoints }: ParsedDiagramProcess): string {
  const checkpointAt = (count: number) => (checkpoints.includes(count) ? ' |' : '')
  const items = events.map(({ name: event, gap, inline }, i) => {
    const text = inline
      ? `${inline.isBroadcast ? 'broadcast' : inline.verb} ${inline.message}${i + 1 < events.length ? ',' : ''}`
      : event
    return `${' .'.repeat(gap)} ${text}${checkpointAt(i + 1)}`
  })
  return `${name}:${checkpointAt(0)}${items.join('')}`
}

/** Returns the content of each line of a diagram, by line number. */
export function serializeSpaceTimeLines(diagram: SpaceTimeCase): Map<number, string> {
  const lines = new Map<number, string>()
  // A diagram in the notation of the sandboxes has its processes and messages on the same line.
  const append = (line: number, text: string) => lines.set(line, lines.has(line) ? `${lines.get(line)}\n${text}` : text)
  for (const process of diagram.processes) append(process.line, printProcess(process))
  const arrows = diagram.messages.filter(({ isInline }) => !isInline)
  for (const [line, group] of groupBy(arrows, (arrow) => arrow.line))
    append(line, group.map(({ from, to, label }) => `${from} -> ${to}${label ? ` ${label}` : ''}`).join(', '))
  for (const cut of diagram.cuts)
    lines.set(cut.line, ['cut', ...(cut.isNumeric ? countCutEventsPerProcess(diagram, cut) : cut.events)].join(' '))
  for (const { line, events } of diagram.orders) lines.set(line, `order ${events.join(' ')}`)
  for (const { line, keyword, items } of diagram.settings)
    lines.set(
      line,
      [keyword, ...items.map(({ process, value }) => (process ? `${process}=${value}` : value))].join(' '),
    )
  for (const [keyword, { line, choice }] of Object.entries(diagram.conventions)) lines.set(line, `${keyword} ${choice}`)
  if (diagram.initiator) lines.set(diagram.initiator.line, `initiator ${diagram.initiator.process}`)
  return lines
}

export const serializeSpaceTimeCase = (diagram: SpaceTimeCase): string =>
  ['space-time', ...serializeSpaceTimeLines(diagram).values(), ''].join('\n')

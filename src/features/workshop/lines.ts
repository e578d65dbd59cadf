import type { Message, ProgramSource } from '../../core/engine/protocol.ts'
import { getHandlerLine, getProgramCrashes } from '../../core/engine/user-program.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { MessageId, TraceEvent } from '../../core/engine/trace.ts'
import { isSameMessageId } from '../../view-model/scene/packet-model.ts'
import type { Run } from '../../runtime/run.ts'
import type { FailureStep } from '../../view-model/narration/workshop/failure-report.ts'
import { callStarts } from './editor/lint.ts'

/** Between a run and the lines of its program, which count from 1. */

/** A line at work: it has handled an event, sent a message, or made a mistake. */
export interface Deed {
  readonly line: number
  readonly event: TraceEvent
}

interface Reading {
  readonly deeds: Deed[]
  /** The servers whose program runs, as far as the trace has been read. */
  readonly alive: Set<string>
  readonly starts: ReadonlyMap<number, number>
  read: number
}

const readings = new WeakMap<Run, Reading>()

/** All, in their order, as far as the run has been played; none where its protocol is built in. */
export function deedsIn(run: Run): readonly Deed[] {
  const { source } = run.plan.protocol
  if (!source) return []
  const servers = run.plan.nodes.map(({ id }) => id)
  const reading = readings.get(run) ?? {
    deeds: [],
    alive: new Set(),
    starts: callStarts(source.text),
    read: 0,
  }
  readings.set(run, reading)
  for (const event of run.timeline.trace.slice(reading.read)) {
    reading.read++
    if (event.kind === 'start' && servers.includes(event.node)) reading.alive.add(event.node)
    if (event.kind === 'script' || !reading.alive.has(event.node)) continue
    const [death] = getProgramCrashes([event])
    if (death) reading.alive.delete(event.node)
    const line = death?.line ?? lineOf(event, source, reading)
    if (line !== undefined && line > 0) reading.deeds.push({ line, event })
  }
  return reading.deeds
}

function lineOf(event: TraceEvent, source: ProgramSource, { starts }: Reading): number | undefined {
  if (event.kind !== 'send') return getHandlerLine(source, event)
  const line = source.getSendLine(event.message)
  return line === undefined ? undefined : (starts.get(line) ?? line)
}

/** The lines that have sent a message with a field `type` of its own. */
export function linesLosingType(run: Run): readonly number[] {
  const { source } = run.plan.protocol
  const losing = deedsIn(run).filter(({ event }) => event.kind === 'send' && source?.hasOverwrittenType(event.message))
  return [...new Set(losing.map(({ line }) => line))]
}

export const deedsUpTo = (run: Run, moment: Moment): readonly Deed[] =>
  deedsIn(run).filter(({ event }) => event.step <= moment.step)

/** Those of the last step among them. */
export function lastStepOf(deeds: readonly Deed[]): readonly Deed[] {
  const step = deeds.at(-1)?.event.step
  return deeds.slice(deeds.findLastIndex(({ event }) => event.step !== step) + 1)
}

/** In how many steps each line was at work. */
export function timesOf(deeds: readonly Deed[]): ReadonlyMap<number, number> {
  const [times, lastStep] = [new Map<number, number>(), new Map<number, number>()]
  for (const { line, event } of deeds) {
    if (lastStep.get(line) !== event.step) times.set(line, (times.get(line) ?? 0) + 1)
    lastStep.set(line, event.step)
  }
  return times
}

/** The next time that the line is at work; after the last time, the first. Plays the run to its end. */
export function nextAt(run: Run, line: number, after: Moment): Moment | undefined {
  run.timeline.advanceTo(run.plan.endsAt)
  const own = deedsIn(run).filter((deed) => deed.line === line)
  const next = own.find(({ event }) => event.step > after.step) ?? own[0]
  return next && run.timeline.momentOfStep(next.event.step)
}

/** The copy of a message was sent with its original. */
const isOf = (one: MessageId, other: MessageId): boolean => isSameMessageId({ ...one, copy: 0 }, { ...other, copy: 0 })

/** Undefined for what a client has sent. */
export const senderOf = (run: Run, birth: MessageId): Deed | undefined =>
  deedsIn(run).findLast(({ event }) => event.kind === 'send' && isOf(event.birth, birth))

/** As the program calls it: a request goes by its operation. */
export function nameOfMessage(message: Message): string {
  const { type, op } = message as Message & { readonly op?: string }
  return type === 'request' && op !== undefined ? op : type
}

/**
 * The line behind a step of a story: the handler that took a request, the line that answered it, or what was done, answered or got wrong in the very instant in which
 * somebody began to lead, an old message arrived or a promise broke. Undefined where that is no single line.
 */
export function lineBehind(run: Run, { at, kind }: FailureStep): number | undefined {
  const only = (fits: (event: TraceEvent) => boolean) => {
    const lines = new Set(deedsIn(run).flatMap(({ line, event }) => (fits(event) ? line : [])))
    return lines.size === 1 ? [...lines][0] : undefined
  }
  if (kind === 'fault' || kind === 'mending') return undefined
  const isAnswer = (event: TraceEvent) =>
    event.kind === 'send' && ['response', 'redirect'].includes(event.birth.type) && event.arrivesAt === at
  const isAsked = (event: TraceEvent) =>
    event.kind === 'deliver' && event.birth.type === 'request' && event.birth.sentAt === at
  if (kind === 'request') return only((event) => isAsked(event) || isAnswer(event))
  const handled = only((event) => event.kind !== 'send' && event.at === at)
  if (kind === 'leader' || kind === 'overtaken') return handled
  return only((event) => event.kind === 'note' && event.at === at) ?? only(isAnswer) ?? handled
}

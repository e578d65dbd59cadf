import type { ShownStop } from '../../runtime/player/session.ts'
import { translate } from '../../lib/i18n.ts'
import { useEffect } from 'react'
import type { TraceEvent } from '../../core/engine/trace.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useUi, type Callout } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'
import type { Micros } from '../../core/engine/protocol.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { Run } from '../../runtime/run.ts'
import { verdictsAt } from '../../runtime/verdicts.ts'
import { getRecentNarratedEvents } from '../../view-model/narration/caption.ts'

/** What was predicted, and what is the case. */
export function outcomeOf({ stop: { options = [] }, answer }: Pick<ShownStop, 'stop' | 'answer'>) {
  return {
    said: typeof answer === 'number' ? options[answer] : undefined,
    right: options.find((option) => option.right),
  }
}

/** Without its full stop. */
export const quoted = ({ say }: { readonly say: string }) => ({ answer: translate(say).replace(/\.$/, '') })

/** Beside the event that decided a question: what was said, and what happened. Undefined where it has no place on the stage. */
export function calloutOf(player: Player, question: ShownStop, event: TraceEvent | undefined): Callout | undefined {
  const { runs, shown } = player.getState()
  const at = event && placeOf(event)
  const { said, right } = outcomeOf(question)
  const run = runs[shown]?.id
  if (!at || !right || run === undefined) return undefined
  const isRight = said?.right === true
  const lines = [
    ...(said ? [{ text: strings.youSaidThere(quoted(said)), isCorrect: isRight }] : []),
    ...(isRight ? [] : [{ text: quoted(right).answer, isCorrect: true }]),
  ]
  return { run, at, lines }
}

/** A node; where a message ended on its way, its link. */
function placeOf(event: TraceEvent): Callout['at'] | undefined {
  if (event.kind === 'script') return event.nodes.length > 2 ? undefined : event.nodes
  if (event.kind !== 'gone') return [event.node]
  const { from, to } = event.birth
  return event.why === 'refused' ? [to] : [from, to]
}

/** Shows it on the stage for as long as whoever calls this is shown. */
export function useCallout(callout: Callout | undefined): void {
  const asText = JSON.stringify(callout)
  useEffect(() => {
    useUi.setState({ callout: asText === undefined ? null : (JSON.parse(asText) as Callout) })
    return () => useUi.setState({ callout: null })
  }, [asText])
}

/** The first since a stop that decides what was asked there: a surprise, a broken invariant, a lost write. Undefined: none, so far. */
export function decidingEvent(run: Run, since: Micros, moment: Moment): TraceEvent | undefined {
  const { timeline, plan } = run
  const { trace } = timeline
  const begin = timeline.traceCount(timeline.momentAt(since))
  const last = timeline.traceCount(moment)
  const deciding: number[] = []
  for (let id = begin; id < last && deciding.length === 0; id++) {
    const event = trace[id]
    if (event?.kind === 'note' && event.tier === 'surprising') deciding.push(id)
  }
  const invariants = new Set(plan.protocol.invariants.map(({ id }) => id))
  for (const { check, holds, at = 0, evidence } of verdictsAt(run, moment)) {
    if (holds === false && invariants.has(check) && at > since) deciding.push(evidence.trace ?? last - 1)
  }
  for (const { lostBy } of run.writeStatusesAt(moment).values()) {
    if (lostBy && lostBy.at > since) deciding.push(lostBy.traceId)
  }
  const first = trace[Math.min(...deciding)]
  // Of the events of a step, the note says best what happened.
  const noted = deciding.find((id) => trace[id]?.kind === 'note' && trace[id]?.step === first?.step)
  return noted === undefined ? first : trace[noted]
}

/** What a stop that settles a question was made for: the note that it waits for, else what decided, else what was told last. */
export function settlingEvent(run: Run, stop: ShownStop, moment: Moment): TraceEvent | undefined {
  const { trace } = run.timeline
  const { when } = stop.stop
  if (typeof when !== 'number') {
    const there = run.timeline.traceCount(run.timeline.momentAt(stop.at))
    for (let id = Math.min(there, run.timeline.traceCount(moment)) - 1; id >= 0; id--) {
      const event = trace[id]
      if (event?.kind === 'note' && event.note === when.note) return event
    }
  }
  return decidingEvent(run, stop.question?.at ?? stop.at, moment) ?? getRecentNarratedEvents(run, moment, 1)[0]
}

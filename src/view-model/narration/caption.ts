import { isAuthoredUpTo } from '../../core/engine/user-edits.ts'
import type { Micros } from '../../core/engine/protocol.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { cueAt, getCues, getPreviousCueTime } from '../../runtime/player/pace.ts'
import type { Run } from '../../runtime/run.ts'
import { listOf, nameOf, brokenText } from '../scene/display-names.ts'
import { quoted } from '../scene/requests.ts'
import { isTold, narrateWithSimultaneous, sentence } from '../scene/narrate.ts'
import { harmIn, recordsThatAre, stakeAt } from './counterfactual/observable-state.ts'
import { countText, stakeText } from './counterfactual/phrases.ts'
import { standingAt, type Told } from './run-status.ts'
import { translate } from '../../lib/i18n.ts'
import { strings } from './strings.ts'

/** What the page says under the stage: one sentence. */
export interface Caption {
  /** Only a broken promise speaks in red, with the octagon. */
  readonly tone: 'plain' | 'broken'
  /** Which promise, and since when. */
  readonly over: string
  readonly text: string
  /** Quietly, how that came. */
  readonly detail: string
}

/** The last `count` events worth telling up to a moment, newest first. */
export function toldUpTo(run: Run, moment: Moment, count: number): readonly TraceEvent[] {
  const { timeline } = run
  const worth: TraceEvent[] = []
  for (let id = timeline.traceCount(moment) - 1; id >= 0 && worth.length < count; id--) {
    const event = timeline.trace[id]
    if (event && isTold(event)) worth.push(event)
  }
  return worth
}

/**
 * A story speaks in its own sentences. Where there are none, the promise that broke last speaks until something else happens, and at the end
 * the gravest.
 */
export function captionAt(run: Run, moment: Moment): Caption {
  const { plan } = run
  const beat = cueAt(plan, moment.at)
  if (beat) {
    const said = plain(translate(beat.text))
    const from = getPreviousCueTime(plan, beat)
    const broken = beat.isBroken
      ? breaksIn(run, moment).find((each) => since(each) <= beat.at && since(each) >= from)
      : undefined
    return broken ? { ...said, ...breakText(broken, run, moment, said.text) } : said
  }
  if (getCues(plan).length > 0) return plain(translate(plan.scenario.question))
  const worth = toldUpTo(run, moment, 8)
  const news = worth.find(({ kind }) => kind !== 'return')
  const isOver = moment.at >= plan.endsAt
  const broken = isOver ? gravestIn(run, moment) : breaksIn(run, moment)[0]
  if (broken && (isOver || since(broken) >= (news?.at ?? 0))) return breakText(broken, run, moment)
  const [last] = worth
  if (last) return plain(narrateWithSimultaneous(last, { plan, trace: run.timeline.trace }))
  if (isAuthoredUpTo(plan, moment.at)) return plain(translate(plan.authored.question))
  // A run with a name of its own is introduced by it.
  const { title } = plan.scenario
  return plain(title === plan.authored.title ? strings.nothingYet() : translate(title))
}

const plain = (text: string): Caption => ({ tone: 'plain', over: '', text, detail: '' })

const since = ({ since: at = 0 }: Told) => at

/** The newest first. */
const breaksIn = (run: Run, moment: Moment): readonly Told[] =>
  standingAt(run, moment).broken.toSorted((a, b) => since(b) - since(a))

/** What people were told and lost goes before what servers owe each other. */
function gravestIn(run: Run, moment: Moment): Told | undefined {
  const { broken } = standingAt(run, moment)
  return broken.find(({ check }) => check === 'acked-writes-survive') ?? broken[0]
}

/** `story`: how it is told there. Of lost writes, who had been told otherwise comes first, and then how it came. */
function breakText(broken: Told, run: Run, moment: Moment, story?: string): Caption {
  const { plan } = run
  const time = brokenText(broken, plan)
  const over = strings.brokenAt({ promise: broken.title, time })
  const lost = lostText(run, moment)
  const isLoss = broken.check === 'acked-writes-survive' && lost !== undefined
  if (isLoss) return { tone: 'broken', over, text: lost, detail: story ?? howLost(run, moment) }
  const harm = story === undefined ? harmText(run, moment, broken.since) : undefined
  return { tone: 'broken', over, text: story ?? harm ?? broken.why, detail: harm ? broken.why : '' }
}

/** What people mind, in the story’s own words, where it came to pass as the promise broke. */
function harmText(run: Run, moment: Moment, brokeAt: Micros | undefined): string | undefined {
  const { stakes } = run.plan.scenario
  if (!stakes || brokeAt === undefined) return undefined
  const countAt = (at: Moment) => stakeAt(run, at) ?? 0
  const [before, then, now] = [run.timeline.momentAt(brokeAt - 1), run.timeline.momentAt(brokeAt), moment]
    .map(countAt)
    .map((count) => ({ count, harm: harmIn(count, stakes) }))
  const isOfIt = before?.harm === 0 && then !== undefined && then.harm > 0 && now !== undefined && now.harm > 0
  return isOfIt ? sentence(stakeText(stakes.now, now.count)) : undefined
}

function lostText(run: Run, moment: Moment): string | undefined {
  const { plan } = run
  const lost = recordsThatAre('lost', run, moment)
  const [first, ...more] = lost
  if (!first) return undefined
  const who = [...new Set(lost.map(({ client }) => nameOf(plan, client)))]
  const clients = listOf(who)
  return more.length === 0
    ? strings.lost({ client: clients, write: quoted(first.op, plan) })
    : strings.lostMany({ count: who.length, clients, number: countText(lost.length) })
}

/** Of the events of the step in which the first was let go of, the note says best what happened. */
function howLost(run: Run, moment: Moment): string {
  const { timeline, plan } = run
  const { trace } = timeline
  const fates = run.writeStatusesAt(moment)
  const first = recordsThatAre('lost', run, moment).flatMap(({ op }) => fates.get(op.id)?.lostBy?.traceId ?? [])[0]
  const event = first === undefined ? undefined : trace[first]
  if (!event) return ''
  let id = event.id
  while (trace[id]?.step === event.step && !isNote(trace[id])) id++
  const note = trace[id]
  return narrateWithSimultaneous(note?.step === event.step ? note : event, { plan, trace })
}

const isNote = (event: TraceEvent | undefined): boolean => event?.kind === 'note' && event.tier !== 'routine'

import { useEffect, useRef } from 'react'
import type { Stop } from '../../core/engine/scenario.ts'
import type { TraceEvent, TraceEventOf } from '../../core/engine/trace.ts'
import type { Player } from '../../runtime/player/player.ts'
import { getCues } from '../../runtime/player/pace.ts'
import { formatTime, getNodeName } from '../../view-model/scene/display-names.ts'
import { isCaptionWorthy, narrateEvent, toSentence } from '../../view-model/scene/narrate.ts'
import { translate } from '../../lib/i18n.ts'
import { getCaption, getRecentNarratedEvents } from '../../view-model/narration/caption.ts'
import { usePlayer } from '../state/usePlayer.ts'
import { getRunStatus, type DisplayVerdict } from '../../view-model/narration/run-status.ts'
import { strings } from './strings.ts'
import type { Timeline } from '../../core/engine/timeline.ts'
import { getNodeView } from '../../view-model/scene/protocol-view-cache.ts'
import { formatRole } from '../../view-model/scene/node-model.ts'

const DIGEST_EVERY_MS = 1000
const MOST_SENTENCES = 3
/** Of more than these only what is worth telling is said. */
const MOST_EVENTS = 12

/** Tells what happens to those who do not see it: every event while stepping, a digest a second at most while playing. */
export function LiveRegion() {
  const player = usePlayer()
  const region = useRef<HTMLOutputElement>(null)
  useEffect(() => {
    const say = (text: string) => {
      if (region.current && text !== '') region.current.textContent = text
    }
    // What was said of another run is not so of this one.
    if (region.current) region.current.textContent = ''
    let count = countOf(player)
    let broken = brokenOf(player)
    const verdicts = (isBack = false) => {
      const before = broken
      broken = brokenOf(player)
      return changeText(before, broken, isBack)
    }
    let saidAt = 0
    const onFrame = () => {
      const { status } = player.getState()
      if (status === 'playing' && performance.now() - saidAt < DIGEST_EVERY_MS) return
      const before = count
      count = countOf(player)
      if (count === before) return
      // A question and the end are said as they come.
      if (status !== 'playing' && status !== 'paused') return
      const news = count > before ? newsBetween(player, before, count, status === 'playing') : placeText(player)
      say(`${news} ${verdicts(count < before)}`.trim())
      saidAt = performance.now()
    }
    let isOver = player.getState().status === 'ended'
    const onChange = () => {
      const { status, stop } = player.getState()
      // Played on past its end, it has not ended.
      if (isOver && status === 'playing' && region.current) region.current.textContent = ''
      isOver = status === 'ended'
      if (status === 'asking' && stop) say(questionOf(stop.stop))
      if (status === 'ended') say(`${strings.ended()} ${placeText(player)} ${verdicts()}`.trim())
    }
    const stops = [player.onFrame(onFrame), player.subscribe(onChange)]
    return () => stops.forEach((stop) => stop())
  }, [player])
  return <output ref={region} className="sr-only" />
}

const brokenOf = (player: Player) => getRunStatus(player.run(), player.getState().moment).violated

const countOf = (player: Player) => player.run().timeline.traceCount(player.getState().moment)

const questionOf = ({ say, ask }: Stop) => (ask === undefined ? translate(say) : `${translate(say)} ${translate(ask)}`)

/** Where the playhead was put by a leap, and what is the case there. */
function placeText(player: Player): string {
  const run = player.run()
  const { at, moment } = player.getState()
  const { tone, heading: over, text } = getCaption(run, moment)
  // A story says what is the case; elsewhere it is what happened last.
  const [last] = getCues(run.plan).length > 0 || tone === 'broken' ? [] : getRecentNarratedEvents(run, moment, 1)
  const isOver = last !== undefined && last.at < at
  return strings[isOver ? 'placeAfter' : 'place']({
    time: formatTime(at, run.plan),
    caption: over === '' ? text : strings.brokenPlace({ over, text }),
  })
}

function newsBetween(player: Player, from: number, to: number, isDigest: boolean): string {
  const { timeline, plan } = player.run()
  const news = timeline.trace.slice(from, to)
  const say = (event: TraceEvent): string =>
    event.kind === 'state' ? turnText(event, timeline) : narrateEvent(event, { plan, trace: timeline.trace })
  const worth = (): readonly TraceEvent[] => news.filter(isCaptionWorthy)
  if (isDigest) return worth().slice(-MOST_SENTENCES).map(say).join(' ')
  const said =
    news.length > MOST_EVENTS
      ? firstAndLast(worth()).map(say)
      : firstAndLast(news.map(say).filter((text) => text !== ''))
  return said.length === 0 ? placeText(player) : said.join(' ')
}

/** Of a step, what it began with and what came of it. */
const firstAndLast = <Item,>(items: readonly Item[]): readonly Item[] =>
  items.length <= MOST_SENTENCES ? items : [...items.slice(0, 1), ...items.slice(1 - MOST_SENTENCES)]

/** What is said when what is broken changes; empty when it does not. `isBack`: somebody went back to before that. */
export function changeText(before: readonly DisplayVerdict[], now: readonly DisplayVerdict[], isBack = false): string {
  const isIn = (list: readonly DisplayVerdict[]) => (one: DisplayVerdict) =>
    list.some(({ check }) => check === one.check)
  const isNew = (one: DisplayVerdict) => !isIn(before)(one)
  return [
    ...now.filter(isNew).map(({ title, why }) => strings.nowBroken({ promise: title, why })),
    ...before
      .filter((one) => !isIn(now)(one))
      .map(({ title }) => strings[isBack ? 'notYetBroken' : 'noLongerBroken']({ promise: title })),
  ].join(' ')
}

/** What a server has become, in the words that stand on it; empty where these are the same as before, and of clients, who bear none. */
export function turnText({ node, step }: TraceEventOf<'state'>, timeline: Timeline): string {
  const { plan } = timeline
  const labelAfter = (steps: number): string => {
    const found = timeline.worldAt(timeline.momentOfStep(steps)).nodes.find(({ state: now }) => now.id === node)
    return found && !found.client ? formatRole(getNodeView(plan.protocol, found.state)) : ''
  }
  const before = labelAfter(step - 1)
  const label = labelAfter(step)
  return label === before ? '' : toSentence(strings.turns({ node: getNodeName(plan, node), label }))
}

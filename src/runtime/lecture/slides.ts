import type { Moment } from '../../core/engine/timeline.ts'
import { isAfter } from '../player/moments.ts'
import { type Halt, keyOf, stopsOf } from '../player/stops.ts'
import type { Part } from './lecture.ts'
import { isSameRun } from '../../core/engine/user-edits.ts'
import { everyHalt } from '../player/sync.ts'
import type { RunEntry } from '../player/run-list.ts'
import { answerStop, arrive, halt as haltAt, momentAt, type Session } from '../player/session.ts'
import type { Run } from '../run.ts'

/** What a part of a lecture shows, one after the other, to whoever has two buttons. */
export type Slide = {
  /** Of the run with the fix, which stands beside the story. */
  readonly isFixed: boolean
} & (
  | { readonly kind: 'begin' | 'end' }
  | {
      readonly kind: 'question' | 'answer' | 'said'
      /** Its place among all that the run comes to. */
      readonly halt: number
    }
)

type Halts = readonly Halt[]

/** From the scenario's own question to its fix, or what the part says. `fixed`: what the run with the fix comes to, if there is one. */
export function getSlides(story: Halts, fixed: Halts | undefined, { from = 1, to = Infinity }: Part): readonly Slide[] {
  const scenes: Slide[] = from === 1 && story[0]?.moment.at !== 0 ? [{ kind: 'begin', isFixed: false }] : []
  scenes.push(...toldIn(story, false).filter(({ halt }) => halt + 1 >= from && halt + 1 <= to))
  if (to >= story.length) {
    scenes.push({ kind: 'end', isFixed: false })
    if (fixed) scenes.push(...toldIn(fixed, true), { kind: 'end', isFixed: true })
  }
  return scenes
}

const toldIn = (halts: Halts, isFixed: boolean) =>
  halts.flatMap(({ stop }, halt) => {
    const kinds =
      stop.ask === undefined
        ? (['said'] as const)
        : stop.options
          ? (['question', 'answer'] as const)
          : (['question'] as const)
    return kinds.map((kind) => ({ kind, halt, isFixed }))
  })

/** What stands on the page. */
interface Shown {
  readonly moment: Moment
  /** The place of the stop that is shown among all, while the playhead is on it. */
  readonly halt?: number | undefined
  readonly isAnswered: boolean
  readonly isAtEnd: boolean
  readonly isFixed: boolean
  readonly isPlaying: boolean
}

/** The place of the scene that is shown; between two of them, half way. `halts`: those of the run that is shown. */
export function placeIn(scenes: readonly Slide[], halts: Halts, shown: Shown): number {
  const { moment, halt, isAnswered, isAtEnd, isFixed, isPlaying } = shown
  const place = scenes.findIndex((scene) => {
    if (scene.isFixed !== isFixed) return false
    if (!('halt' in scene)) return halt === undefined && (scene.kind === 'end' ? isAtEnd : moment.at === 0)
    return scene.halt === halt && (scene.kind === 'said' || (scene.kind === 'answer') === isAnswered)
  })
  if (place >= 0) return isPlaying ? place + 0.5 : place
  const passed = scenes.findLastIndex((scene) => {
    if (scene.isFixed !== isFixed) return isFixed
    const there = 'halt' in scene ? halts[scene.halt]?.moment : undefined
    return there ? !isAfter(there, moment) : scene.kind === 'begin'
  })
  return passed + 0.5
}

export type Turn =
  /** The run plays, and stops there by itself. */
  | { readonly to: 'play' }
  | { readonly to: 'scene'; readonly scene: number }
  /** The next part from its first scene on, the one before from its last. */
  | { readonly to: 'next' | 'before' }
  | { readonly to: 'nowhere' }

/**
 * The scene at which a lecture stands once that is shown, by its place: the run has come to it, or was put at a stop before. Whoever
 * just goes back in time looks at something again. `stood`: where it stood; null: nowhere yet. `place`: as `placeIn` has it.
 */
export function standsAt(scenes: readonly Slide[], stood: number | null, place: number): number | null {
  const here = Math.floor(place)
  const isAtStop = here === place && 'halt' in (scenes[here] ?? {})
  return isAtStop || here > (stood ?? 0) ? here : stood
}

export interface Standing {
  readonly scenes: readonly Slide[]
  /** As `placeIn` has it. */
  readonly place: number
  readonly isPlaying: boolean
  readonly isFirst: boolean
  readonly isLast: boolean
}

/**
 * What a press leads to: keys, buttons and both windows ask here. What happens between two scenes is seen by whoever presses once; who
 * presses again while it plays is there at once.
 */
export function turnFrom({ scenes, place, isPlaying, isFirst, isLast }: Standing, by: 1 | -1): Turn {
  if (by === -1) {
    const scene = Math.ceil(place) - 1
    return scene >= 0 ? { to: 'scene', scene } : { to: isFirst ? 'nowhere' : 'before' }
  }
  const here = Math.floor(place)
  const scene = here + 1
  const next = scenes[scene]
  if (!next) return { to: isLast ? 'nowhere' : 'next' }
  const isPlayed = !isPlaying && next.kind !== 'answer' && scenes[here]?.isFixed === next.isFixed
  return isPlayed ? { to: 'play' } : { to: 'scene', scene }
}

/** The place of the run that a lecture tells, among what has become of it and others; -1: an act took its place. */
export const storyIn = (runs: readonly RunEntry[], story: Run): number =>
  runs.findIndex(({ run, isPruned }) => !isPruned && (run === story || isSameStory(run, story)))

/** Somebody's own go, as yet untouched, is the same run and asks nothing. */
const isSameStory = ({ plan }: Run, { plan: told }: Run): boolean =>
  (stopsOf(plan).length > 0 || stopsOf(told).length === 0) && isSameRun(plan.scenario, told.scenario)

/**
 * One of its scenes, with what has been answered before and nothing of what comes after: going back asks again. Where nobody has
 * answered, it was shown. `place`: that of the story among the runs; `fixed`: that of the same with the fix, if the scene is one of it.
 */
export function standAt(session: Session, scene: Slide, place: number, fixed = -1): Session {
  const story = session.runs[place]
  const shown = scene.isFixed ? fixed : place
  const run = session.runs[shown]?.run
  if (!story || !run) return session
  const { timeline } = run
  const halts = everyHalt(run)
  const until = 'halt' in scene ? scene.halt : scene.kind === 'begin' ? 0 : halts.length
  const before = [...(scene.isFixed ? everyHalt(story.run) : []), ...halts.slice(0, until)]
  const answers = new Map(before.map(({ stop }) => [keyOf(stop), session.answers.get(keyOf(stop)) ?? 'skip']))
  for (const { stop } of halts.slice(until)) answers.delete(keyOf(stop))
  const beside = scene.isFixed ? story.id : null
  const told: Session = { ...session, shown, beside, loop: null, stop: null, narration: 'each', answers }
  const there = halts[until]
  if (!there) return arrive(told, momentAt(timeline, scene.kind === 'begin' ? 0 : timeline.plan.endsAt))
  if (!('halt' in scene)) return arrive(told, momentAt(timeline, 0))
  // What was asked right before it is settled by what is said now.
  const last = halts[until - 1]
  const halted = haltAt(last ? haltAt(told, last) : told, there)
  return scene.kind === 'answer' ? answerStop(halted, session.answers.get(keyOf(there.stop)) ?? 'skip') : halted
}

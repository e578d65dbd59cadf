import { create } from 'zustand'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import type { StopAnswer } from '../../runtime/player/session.ts'
import type { Player } from '../../runtime/player/player.ts'
import type { Workspace } from './workspace.ts'

/** Where a lecture stands: a value of its own, which nothing that is looked at meanwhile changes, and which a reload reads back. */
export interface LecturePosition {
  /** Null: a single scenario is presented, or nothing is. */
  readonly lecture: Lecture | null
  readonly part: number
  /** The place of the scene that it stands at among those of the part; null: there is none to come back to. */
  readonly scene: number | null
  /** What was answered up to there, by what the stops say and ask. */
  readonly answers: readonly (readonly [stop: string, given: StopAnswer])[]
}

const nowhere: LecturePosition = { lecture: null, part: 0, scene: null, answers: [] }

export const useLecturePosition = create<LecturePosition>()(() => nowhere)

/** Where the lecture stands when that work is shown. */
const places = new WeakMap<Player, LecturePosition>()

/** Whether it is a part of the lecture: other work may be looked at meanwhile, and has stops of its own. */
export const isPart = (work: Workspace): boolean => (placeOf(work)?.lecture ?? null) !== null

export const placeOf = ({ player }: Workspace): LecturePosition | undefined => places.get(player)

/** The lecture stands there as soon as the page shows that work. */
export function putInto(place: LecturePosition, work: Workspace): void {
  places.set(work.player, place)
  if (place.lecture) holdAtStops(work)
}

const held = new WeakSet<Player>()

/** Its run waits wherever a lecturer has it stop, also where it is shown without the lecture. */
export const holdAtStops = ({ player }: Workspace): void => void held.add(player)
export const isHeldAtStops = ({ player }: Workspace): boolean => held.has(player)

let present: Player | undefined

/** The page shows that work from now on. */
export function enter(work: Workspace): void {
  const { player } = work
  if (player === present) return
  present = player
  const place = places.get(player)
  if (place) useLecturePosition.setState(place)
  else if (!useLecturePosition.getState().lecture) useLecturePosition.setState(nowhere)
}

/** Nothing is given any more; the page stays as it is. */
export function leave({ player }: Workspace): void {
  places.delete(player)
  useLecturePosition.setState(nowhere)
}

import { create } from 'zustand'
import type { Lecture, LecturePart } from '#visualizer/share/lecture/schema.ts'
import type { PausePointAnswer } from '#visualizer/player/session.ts'
import type { Player } from '#visualizer/player/player.ts'
import type { Workspace } from './workspace.ts'

/** The current position in a lecture. Unaffected by opening other scenarios, and restored after a reload. */
export interface LecturePosition {
  /** The lecture that was opened, and that the URL and Share name. To step through slides, use `getRunningLecture`. */
  readonly lecture: Lecture | null
  readonly part: number
  /** Index of the current slide within the part, or `null` if no lecture is running. */
  readonly slide: number | null
  /** The quiz answers given so far, each keyed by the text and question of its pause point. */
  readonly answers: readonly (readonly [stop: string, given: PausePointAnswer])[]
}

const NO_LECTURE: LecturePosition = { lecture: null, part: 0, slide: null, answers: [] }

export const useLecturePosition = create<LecturePosition>()(() => NO_LECTURE)

/** A run that is presented alone. Its part names no scenario, because it is never opened again, saved or shared. */
const OPEN_RUN_LECTURE: Lecture = { lecture: 1, title: '', parts: [{}] }

/** Returns the lecture that the clicker steps through, and its current part. */
export function getRunningLecture(): { readonly lecture: Lecture; readonly part: LecturePart } {
  const position = useLecturePosition.getState()
  const lecture = position.lecture ?? OPEN_RUN_LECTURE
  return { lecture, part: lecture.parts[position.part] ?? {} }
}

const positions = new WeakMap<Player, LecturePosition>()

/** Whether the workspace is a part of an opened lecture. A run that is opened in between or presented alone is not. */
export const isLectureWorkspace = (workspace: Workspace): boolean =>
  (getLecturePosition(workspace)?.lecture ?? null) !== null

export const getLecturePosition = ({ player }: Workspace): LecturePosition | undefined => positions.get(player)

/** Returns the title or text slide that is shown in place of the workspace's run, if any. */
export function getTextSlide(workspace: Workspace): LecturePart['slide'] {
  const position = getLecturePosition(workspace)
  return position?.lecture?.parts[position.part]?.slide
}

export const useTextSlide = (workspace: Workspace): LecturePart['slide'] =>
  useLecturePosition(() => getTextSlide(workspace))

/** Sets the lecture position that takes effect when the workspace is shown. */
export function setLecturePosition(position: LecturePosition, workspace: Workspace): void {
  positions.set(workspace.player, position)
  if (position.lecture) enablePausePoints(workspace)
}

const heldPlayers = new WeakSet<Player>()

/** Makes playback pause at the points that the lecturer marked, even outside the lecture. */
export const enablePausePoints = ({ player }: Workspace): void => void heldPlayers.add(player)
export const stopsAtPausePoints = ({ player }: Workspace): boolean => heldPlayers.has(player)

let current: Player | undefined

/** Makes the lecture position that was stored for `workspace` the current one. Call it when it is shown. */
export function activateLecturePosition(workspace: Workspace): void {
  const { player } = workspace
  if (player === current) return
  current = player
  const position = positions.get(player)
  if (position) useLecturePosition.setState(position)
  else if (!useLecturePosition.getState().lecture) useLecturePosition.setState(NO_LECTURE)
}

/** Ends the lecture and keeps the current workspace open. */
export function leaveLecture({ player }: Workspace): void {
  positions.delete(player)
  useLecturePosition.setState(NO_LECTURE)
}

import { create } from 'zustand'
import { isSameLecture, MAX_LECTURE_PARTS, type Lecture, type LecturePart } from '../../../runtime/lecture/lecture.ts'
import { newId } from '../../saved-work/records.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { dropLecture, keepLecture, refreshLectures, useLectures } from '../storage.ts'
import { strings } from './strings.ts'

interface Making {
  /** Under which it is kept, from the first change on. */
  readonly id: string
  readonly title: string
  readonly places: readonly PlacedPart[]
}

/** The lecture that the page is at. */
export const useMaking = create<Making>()(() => ({ id: newId(), title: '', places: [] }))

const lectureOf = ({ title, places }: Making): Lecture => ({
  lecture: 1,
  title: title.trim(),
  parts: places.map(({ part }) => part),
})

/** A ready lecture is not, as long as it is as it was. */
export function useIsKept(): boolean {
  const id = useMaking((making) => making.id)
  return useLectures(({ kept }) => kept.some((each) => each.id === id))
}

export const lectureNow = (): Lecture => lectureOf(useMaking.getState())

const placeOf = (part: LecturePart): PlacedPart => ({ key: newId(), part })

/** Shows a lecture to be changed. Without an id it is somebody else's, and becomes one's own with the first change. */
export function showLecture({ title, parts }: Lecture, id = newId()): void {
  const there = useMaking.getState()
  // What is being written in one of its stops is there still.
  const isThere = there.id === id && JSON.stringify(lectureOf(there)) === JSON.stringify({ lecture: 1, title, parts })
  if (!isThere) useMaking.setState({ id, title, places: parts.map(placeOf) })
  useUi.getState().openDrawer('lecture')
}

/** Shows a lecture that a link has brought: it is somebody else's until it is kept or changed, unless it was kept before. */
export async function showSent(lecture: Lecture): Promise<void> {
  await refreshLectures()
  const same = useLectures.getState().kept.find((kept) => isSameLecture(kept.lecture, lecture))
  showLecture(lecture, same?.id)
}

/** Shows a lecture that somebody wants to have, and keeps it, however often it comes, once. */
export async function takeLecture(lecture: Lecture): Promise<void> {
  await showSent(lecture)
  const { id } = useMaking.getState()
  if (!useLectures.getState().kept.some((each) => each.id === id)) keepThis()
}

/** As it is. */
export const keepThis = (): void => change({})

/** Whatever changes is kept at once. */
function change(making: Partial<Making>): void {
  useMaking.setState(making)
  const now = useMaking.getState()
  void keepLecture(now.id, lectureOf(now))
}

const rearrange = (how: (places: readonly PlacedPart[]) => readonly PlacedPart[]): void => {
  const { places } = useMaking.getState()
  const next = how(places)
  if (next === places) return
  // What was said of a place need not be true any more.
  useUi.getState().dismissToast()
  change({ places: next })
}

export const rename = (title: string): void => change({ title })

export const moveParts = (keys: ReadonlySet<unknown>, spot: Spot): void =>
  rearrange((places) => move(places, keys, spot))

export const shiftPart = (key: string, by: 1 | -1): void => rearrange((places) => shift(places, key, by))

const without = (gone: string) =>
  rearrange((places) => {
    const left = places.filter(({ key }) => key !== gone)
    return left.length < places.length ? left : places
  })

/** `title`: as it is called on the page. */
export function addPart(part: LecturePart, title: string, spot?: Spot): void {
  if (useMaking.getState().places.length >= MAX_LECTURE_PARTS) {
    return useUi.getState().showToast({ text: strings.full({ most: MAX_LECTURE_PARTS }) })
  }
  const place = placeOf(part)
  rearrange((places) => put(places, [place], spot))
  const number = useMaking.getState().places.findIndex(({ key }) => key === place.key) + 1
  useUi.getState().showToast({ text: strings.added({ title, number }), undo: () => without(place.key) })
}

/** With a way back to where it was. */
export function removePart(place: PlacedPart, title: string): void {
  const { places } = useMaking.getState()
  const next = places[places.indexOf(place) + 1]
  without(place.key)
  const undo = () => rearrange((now) => put(now, [place], next && { key: next.key, side: 'before' }))
  useUi.getState().showToast({ text: strings.removed({ title }), undo })
}

export const changePart = (key: string, how: (part: LecturePart) => LecturePart): void =>
  rearrange((places) => places.map((place) => (place.key === key ? { key, part: how(place.part) } : place)))

/** The whole lecture; the page closes. */
export function removeLecture(): void {
  const before = useMaking.getState()
  useMaking.setState({ id: newId(), title: '', places: [] })
  void dropLecture(before.id)
  useUi.getState().openDrawer(null)
  useUi.getState().showToast({
    text: strings.lectureRemoved(),
    undo: () => {
      change(before)
      useUi.getState().openDrawer('lecture')
    },
  })
}

/** A part in its place; the key stays when the part is changed or moved. */
export interface PlacedPart {
  readonly key: string
  readonly part: LecturePart
}

/** Before or after the place with that key. */
export interface Spot {
  readonly key: string
  readonly side: 'before' | 'after'
}

/** Without a spot: at the end, and so where the spot is gone. */
export function put(places: readonly PlacedPart[], more: readonly PlacedPart[], spot?: Spot): readonly PlacedPart[] {
  const at = spot ? places.findIndex(({ key }) => key === spot.key) : -1
  if (!spot || at < 0) return [...places, ...more]
  return places.toSpliced(spot.side === 'before' ? at : at + 1, 0, ...more)
}

/** Nothing can be moved to before or after itself. */
export function move(places: readonly PlacedPart[], keys: ReadonlySet<unknown>, spot: Spot): readonly PlacedPart[] {
  if (keys.has(spot.key)) return places
  const moved = places.filter(({ key }) => keys.has(key))
  return put(
    places.filter(({ key }) => !keys.has(key)),
    moved,
    spot,
  )
}

/** One place earlier or later; at either end it stays. */
export function shift(places: readonly PlacedPart[], key: string, by: 1 | -1): readonly PlacedPart[] {
  const other = places[places.findIndex((place) => place.key === key) + by]
  return other ? move(places, new Set([key]), { key: other.key, side: by < 0 ? 'before' : 'after' }) : places
}

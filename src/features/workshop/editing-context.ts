import type { Challenge } from '../../content/challenges/challenge.ts'
import { challenges } from '../../content/challenges/registry.ts'
import type { Player } from '../../runtime/player/player.ts'
import { findChallengeForScenario, buildChallengeScenario } from '../../runtime/challenge-grading/base-scenario.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { isLecturePart } from '../../ui/state/lecture-position.ts'
import { workshopAddress } from './address.ts'
import { freshKey, keep, latestFirst, sheetAt, useSheets, type StoredProgram } from './program-storage.ts'
import { strings } from './strings.ts'
import { useUi } from '../../ui/state/ui-store.ts'

/** Whose program is being worked on, and where what is typed goes. It stays while one run takes the place of another. */
export interface EditingContext {
  /** Of its sheet, which is there from the first key on. */
  readonly key: string
  readonly rung: Challenge | undefined
  /** The text until then. */
  readonly first: string
}

export const programOf = ({ origin }: Workspace): string => origin.program?.text ?? ''

/** One's own program on that rung, not a copy and not somebody else's. */
export const isOnLadder = ({ key, rung }: EditingContext): boolean => key === rung?.id

/** One's own solution of the rung before, where this one carries it on. */
export const carriedTo = ({ extendsPrevious: carriesOn, number }: Challenge): string | undefined =>
  carriesOn ? sheetAt(challenges[number - 2]?.id ?? '')?.solution : undefined

export const deskAt = (rung: Challenge): EditingContext => ({
  key: rung.id,
  rung,
  first: carriedTo(rung) ?? rung.starter,
})

const desks = new WeakMap<Player, EditingContext>()

export function seat(work: Workspace, desk: EditingContext): Workspace {
  desks.set(work.player, desk)
  return work
}

/** Of work that came by a link or a file, it is found out here. What is not known to be one's own gets a new sheet, and overwrites none. */
export function deskOf(work: Workspace): EditingContext {
  const desk = desks.get(work.player) ?? recognised(work)
  desks.set(work.player, desk)
  return desk
}

/** After a reload the address names the sheet, whose text may be newer than the link's. It counts for the first work only. */
let reloadedAt = wasLoadedAgain() ? workshopAddress.read() : null

function wasLoadedAgain(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return navigation !== undefined && navigation.type !== 'navigate'
}

function recognised(work: Workspace): EditingContext {
  const [first, rung] = [programOf(work), findChallengeForScenario(work.origin)]
  const fits = ({ key, scenario }: StoredProgram) =>
    key === rung?.id || (scenario as { id?: unknown } | null | undefined)?.id === work.origin.id
  const sheets = latestFirst(useSheets.getState().all).filter(fits)
  const sheet = sheets.find(({ key }) => key === reloadedAt) ?? sheets.find(({ played }) => played === first)
  reloadedAt = null
  if (sheet) return rung?.id === sheet.key ? deskAt(rung) : { key: sheet.key, rung, first }
  if (!rung) return { key: freshKey(), rung, first }
  const own = deskAt(rung)
  // In a lecture, the program to begin with stands for whatever one has made of it.
  const isOwn = (first === own.first && !sheetAt(own.key)) || (first === rung.starter && isLecturePart(work))
  return isOwn ? own : { key: freshKey(), rung, first }
}

/** Changes the desk's sheet, or begins it. */
export function write(desk: EditingContext, work: Workspace, change: Partial<StoredProgram>): void {
  const { origin, hasCustomText: hasSentWords = false } = work
  keep({
    key: desk.key,
    text: desk.first,
    played: programOf(work),
    ...sheetAt(desk.key),
    title: desk.rung?.title ?? origin.title,
    ...(!isOnLadder(desk) && { scenario: origin, hasSentWords }),
    ...change,
  })
}

/** Another text takes the place of one's own, which is kept beside it. */
export function writeOver(desk: EditingContext, work: Workspace, text: string): void {
  const sheet = sheetAt(desk.key)
  const others = [...useSheets.getState().all.values()].filter(({ key }) => key !== desk.key)
  const known = [text, desk.rung?.starter, ...others.map((other) => other.text)]
  if (sheet && !known.includes(sheet.text)) {
    const { title } = sheet
    const scenario = sheet.scenario ?? (desk.rung ? buildChallengeScenario(desk.rung, sheet.played) : work.origin)
    keep({ ...sheet, key: freshKey(), title: strings.earlier({ title }), scenario })
  }
  write(desk, work, { text })
}

export interface DeskProps {
  readonly desk: EditingContext
  /** As it stands in the editor. */
  readonly text: string
}

/** Says that the text before it is kept, and offers it back. */
export function replaceText({ desk, text }: DeskProps, work: Workspace, other: string): void {
  writeOver(desk, work, other)
  useUi.getState().showToast({ text: strings.replaced(), undo: () => write(desk, work, { text }) })
}

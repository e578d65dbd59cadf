import * as v from 'valibot'
import { create } from 'zustand'
import type { Player } from '../../runtime/player/player.ts'
import { setCollapsibleOpen } from '../../ui/components/Collapsible.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'
import { draftOf, draftSchema, type Draft } from './draft.ts'
import { type Listed, placesAt } from './stops.ts'
import { assertXmlSafeText } from '../../core/engine/xml-safe-text.ts'
import { ScenarioError } from '../../core/engine/errors.ts'
import type { Annotations } from '../../core/engine/plan.ts'
import { translate } from '../../lib/i18n.ts'

type CalledField = 'say' | 'ask'

interface Desk {
  /** Of each piece of work. */
  readonly drafts: ReadonlyMap<Player, readonly Draft[]>
  /** The one that was asked for just now, and the field of it that is to be written in. */
  readonly called: { readonly of: string; readonly field: CalledField } | null
}

/** What is being written stays while the run plays, and while something else is looked at. */
const useDesk = create<Desk>()(() => ({ drafts: new Map(), called: null }))

const none: readonly Draft[] = []
const draftsOf = ({ drafts }: Desk, player: Player) => drafts.get(player) ?? none

export const writtenIn = (player: Player): readonly Draft[] => draftsOf(useDesk.getState(), player)

/** Whether something is being written that is none of the run's stops yet. */
export const isWriting = (player: Player): boolean => writtenIn(player).length > 0

function setDrafts(player: Player, written: readonly Draft[]): void {
  const drafts = new Map(useDesk.getState().drafts)
  if (written.length > 0) drafts.set(player, written)
  else drafts.delete(player)
  useDesk.setState({ drafts })
}

export function useDrafts(): readonly Draft[] {
  const player = usePlayer()
  return useDesk((desk) => draftsOf(desk, player))
}

export const useCalled = (draft: Draft): CalledField | undefined =>
  useDesk(({ called }) => (called?.of === draft.of ? called.field : undefined))

export const answerCall = (): void => useDesk.setState({ called: null })

/** In place of the one of the same stop, if there is one. */
export function write(player: Player, draft: Draft, called?: CalledField): void {
  const drafts = writtenIn(player)
  const place = drafts.findIndex(({ of }) => of === draft.of)
  const written = place < 0 ? [...drafts, draft] : drafts.with(place, draft)
  setDrafts(player, written)
  if (called) useDesk.setState({ called: { of: draft.of, field: called } })
}

export const drop = (player: Player, { of }: Draft): void =>
  setDrafts(
    player,
    writtenIn(player).filter((each) => each.of !== of),
  )

/** Opens the form for another stop at the playhead; one that is open already comes here with what is written in it. */
export function addStopHere(player: Player): void {
  player.pause()
  const { at, moment } = player.getState()
  const places = placesAt(player.run(), { ...moment, at })
  const { when } = places[0]
  const open = writtenIn(player).find(({ of }) => of === '')
  write(player, { ...(open ?? draftOf({ when, say: '' }, '', places)), when, places }, 'say')
  prepare()
}

export const editStop = (player: Player, { stop, key, moment }: Listed, field: CalledField = 'say'): void =>
  write(player, draftOf(stop, key, moment ? placesAt(player.run(), moment) : []), field)

/** Shows the stops, in a lecture hall too, where the inspector is away. */
export function prepare(): void {
  setCollapsibleOpen('stops', true)
  useUi.setState(({ theme, isInspectorOpen: hasDetails }) => ({
    tab: 'script',
    drawer: null,
    isInspectorOpen: hasDetails || theme === 'projector',
  }))
}

/** Opens the forms of the stops that were being written when the page was left, with all that is in them. */
export function goOnWriting(player: Player, kept: readonly unknown[]): void {
  const drafts = kept.filter((draft) => v.is(draftSchema, draft))
  for (const draft of drafts) write(player, draft)
  if (drafts.length > 0) prepare()
}

/** Tells the shown run otherwise; a toast says so and offers to take it back. Gives what the engine refuses: then nothing has changed. */
export function retell(player: Player, telling: Annotations, done: string): ScenarioError | undefined {
  try {
    assertXmlSafeText(telling)
    player.annotate(telling)
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    return error
  }
  useUi.getState().showToast({ text: done, undo: true })
  return undefined
}

/** Where there is no field to say it at. */
export function retellOrSay(player: Player, telling: Annotations, done: string): void {
  const refused = retell(player, telling, done)
  if (refused) useUi.getState().showToast({ text: translate(refused.message) })
}

import * as v from 'valibot'
import { create } from 'zustand'
import type { Player } from '../../runtime/player/player.ts'
import { setCollapsibleOpen } from '../../ui/components/Collapsible.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'
import { toLessonStopDraft, lessonStopDraftSchema, type LessonStopDraft } from './draft.ts'
import { type LessonStopListEntry, getLessonStopAnchors } from './stop-order-and-anchors.ts'
import { assertXmlSafeText } from '../../core/engine/xml-safe-text.ts'
import { ScenarioError } from '../../core/engine/scenario-errors.ts'
import type { RunTitleAndLessonStops } from '../../core/engine/run-plan.ts'

type FocusField = 'say' | 'ask'

interface StopEditorState {
  readonly drafts: ReadonlyMap<Player, readonly LessonStopDraft[]>
  readonly focusRequest: { readonly stopKey: string; readonly field: FocusField } | null
}

/** The store of unsaved pause points. It is global so that they survive playback and switching tabs. */
const useStopEditor = create<StopEditorState>()(() => ({ drafts: new Map(), focusRequest: null }))

const NO_DRAFTS: readonly LessonStopDraft[] = []
const selectDrafts = ({ drafts }: StopEditorState, player: Player) => drafts.get(player) ?? NO_DRAFTS

export const getLessonStopDrafts = (player: Player): readonly LessonStopDraft[] =>
  selectDrafts(useStopEditor.getState(), player)

export const hasLessonStopDrafts = (player: Player): boolean => getLessonStopDrafts(player).length > 0

function setDrafts(player: Player, next: readonly LessonStopDraft[]): void {
  const drafts = new Map(useStopEditor.getState().drafts)
  if (next.length > 0) drafts.set(player, next)
  else drafts.delete(player)
  useStopEditor.setState({ drafts })
}

export function useLessonStopDrafts(): readonly LessonStopDraft[] {
  const player = usePlayer()
  return useStopEditor((state) => selectDrafts(state, player))
}

export const useLessonStopFocusRequest = (draft: LessonStopDraft): FocusField | undefined =>
  useStopEditor(({ focusRequest }) => (focusRequest?.stopKey === draft.of ? focusRequest.field : undefined))

export const clearLessonStopFocusRequest = (): void => useStopEditor.setState({ focusRequest: null })

/** Stores the form contents for a pause point, replacing earlier ones, and optionally focuses `field`. */
export function setLessonStopDraft(player: Player, draft: LessonStopDraft, field?: FocusField): void {
  const drafts = getLessonStopDrafts(player)
  const index = drafts.findIndex(({ of }) => of === draft.of)
  const next = index < 0 ? [...drafts, draft] : drafts.with(index, draft)
  setDrafts(player, next)
  if (field) useStopEditor.setState({ focusRequest: { stopKey: draft.of, field } })
}

export const removeLessonStopDraft = (player: Player, { of }: LessonStopDraft): void =>
  setDrafts(
    player,
    getLessonStopDrafts(player).filter((draft) => draft.of !== of),
  )

/** Opens the form for a new pause point at the current time. A form that is already open keeps its text. */
export function openNewLessonStopForm(player: Player): void {
  player.pause()
  const { at, moment } = player.getState()
  const anchors = getLessonStopAnchors(player.run(), { ...moment, at })
  const { when } = anchors[0]
  const existing = getLessonStopDrafts(player).find(({ of }) => of === '')
  setLessonStopDraft(
    player,
    { ...(existing ?? toLessonStopDraft({ when, say: '' }, '', anchors)), when, places: anchors },
    'say',
  )
  showLessonStopEditor()
}

export const openLessonStopForm = (
  player: Player,
  { stop, key, moment }: LessonStopListEntry,
  field: FocusField = 'say',
): void =>
  setLessonStopDraft(
    player,
    toLessonStopDraft(stop, key, moment ? getLessonStopAnchors(player.run(), moment) : []),
    field,
  )

/** Opens the list of pause points in the side panel, even in projector mode, which normally hides it. */
export function showLessonStopEditor(): void {
  setCollapsibleOpen('stops', true)
  useUiStore.setState(({ theme, isInspectorOpen }) => ({
    tab: 'script',
    drawer: null,
    isInspectorOpen: isInspectorOpen || theme === 'projector',
  }))
}

/** Reopens the forms for pause points that were open when the page was closed. Skips invalid ones. */
export function restoreLessonStopDrafts(player: Player, saved: readonly unknown[]): void {
  const drafts = saved.filter((draft) => v.is(lessonStopDraftSchema, draft))
  for (const draft of drafts) setLessonStopDraft(player, draft)
  if (drafts.length > 0) showLessonStopEditor()
}

/** Changes the run's title or pause points and shows a toast with Undo. Returns the error if invalid. */
export function setRunTitleAndStops(
  player: Player,
  annotations: RunTitleAndLessonStops,
  message: string,
): ScenarioError | undefined {
  try {
    assertXmlSafeText(annotations)
    player.annotate(annotations)
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    return error
  }
  useUiStore.getState().showToast({ text: message, undo: true })
  return undefined
}

/** Like `setRunTitleAndStops`, but shows an error as a toast instead of returning it. */
export function setRunTitleAndStopsOrToast(player: Player, annotations: RunTitleAndLessonStops, message: string): void {
  const error = setRunTitleAndStops(player, annotations, message)
  if (error) useUiStore.getState().showToast({ text: error.message })
}

import { RecordingEditError } from '#core/engine/tape.ts'
import type { Player } from '#runtime/player/player.ts'
import { useUiStore, type DrawerId } from '../ui-store.ts'

/** The engine rejects every change to a recording. These helpers keep the page from offering one. */

export const isRecordingShown = (player: Player): boolean => player.run().plan.protocol.tape !== undefined

export const getReadOnlyReason = (): string => new RecordingEditError().message

export const showReadOnlyToast = (): void => useUiStore.getState().showToast({ text: getReadOnlyReason() })

const editingDrawers: ReadonlySet<DrawerId> = new Set(['batch', 'runs', 'compare', 'stops'])

/** Returns false if the drawer changes the shown run or derives others from it, and that run is a recording. */
export const canOpenDrawer = (player: Player, drawer: DrawerId): boolean =>
  !editingDrawers.has(drawer) || !isRecordingShown(player)

import { presentationStore, joinLecture } from './presentation-store.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'

export const toggleBlackout = (): void =>
  presentationStore.setState(({ isBlackedOut }) => ({ isBlackedOut: !isBlackedOut }))

export const toggleDrawing = (): void => presentationStore.setState(({ isDrawing }) => ({ isDrawing: !isDrawing }))

/** Toggles the spotlight, which follows the selected node. */
export const toggleSpotlight = (): void =>
  presentationStore.setState(({ isSpotlightOn }) => ({ isSpotlightOn: !isSpotlightOn }))

/** Keeps only the last two digits, because no run has more than 99 stops. */
const typeDigit = (digit: string) => (): void =>
  presentationStore.setState(({ digits }) => ({ digits: (digits + digit).replace(/^0+/, '').slice(-2) }))

export const digitKeys: Readonly<Record<string, () => void>> = Object.fromEntries(
  Array.from({ length: 10 }, (_, digit) => [digit, typeDigit(String(digit))]),
)

export const presentationKeys: Readonly<Record<string, () => void>> = {
  'Shift+s': openSpeakerWindow,
  b: toggleBlackout,
  o: toggleSpotlight,
  'Shift+d': toggleDrawing,
  ...digitKeys,
}

/** Opens the speaker window, starting a lecture if needed. Does nothing inside an iframe. */
export function openSpeakerWindow(): void {
  if (self !== top) return
  const lectureId = joinLecture()
  const query = new URLSearchParams(location.search)
  query.delete('theme')
  query.set('speaker', lectureId)
  const opened = open(`?${query}`, `faultline-${lectureId}`, 'popup,width=1280,height=720')
  if (!opened) useUi.getState().showToast({ text: strings.popupBlocked() })
}

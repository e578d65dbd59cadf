import { webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'

/** The user's last choice with the button Details: `open` or `closed`. */
export const detailsChoice = webStorageItem('localStorage', 'faultline.details')

/** A narrower window starts without the tabs. */
const MIN_WIDTH_PX = 1600

export function startsWithDetails(): boolean {
  const choice = detailsChoice.read()
  return choice === null ? globalThis.innerWidth >= MIN_WIDTH_PX : choice === 'open'
}

import { webStorageItem } from './web-storage.ts'

/** Set if the user turned off single-key shortcuts. Kept in `localStorage`, so that every page sees it. */
export const letterShortcutsOffFlag = webStorageItem('localStorage', 'faultline.letter-keys-off')

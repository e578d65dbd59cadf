import { webStorageItem } from './web-storage.ts'

/** The number of the chapter whose text was opened last. Opening a scenario clears it. */
export const lastEssayStorage = webStorageItem('localStorage', 'faultline.last-essay')

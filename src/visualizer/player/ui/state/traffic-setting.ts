import { webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'
import { createStoredState } from './stored-state.ts'

/** Whether a sandbox follows a fault with requests, or runs its algorithm again. */
export const useTrafficSetting = createStoredState(webStorageItem('localStorage', 'faultline.traffic'), { isOn: true })

import { webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'

/** Set once the user has intervened or seen the full UI, to skip onboarding. The prerendered page also reads it. */
export const skipOnboardingFlag = webStorageItem('localStorage', 'faultline.visited')

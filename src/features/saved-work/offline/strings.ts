import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('offline', {
  newerVersion: 'A newer version is ready; it comes when you reload',
  intercepted:
    'Something else answers at this address now: a Wi-Fi that wants a login, or another page. This is the copy that your browser has kept.',
  showIntercepting: 'Show what answers',
  staleVersion:
    'This page was updated since you opened it, and parts of this version are no longer on its server. Reload the page to go on.',
  staleVersionAutosaved:
    'This page was updated since you opened it, and parts of this version are no longer on its server. Reload the page to go on: your work is kept.',
  reload: 'Reload',
  downloadOffline: 'Take it along',
  downloadOfflineHint: 'The whole page in one file, which opens from a disk or a stick, without a network.',
  saveFile: 'Save faultline.html',
})

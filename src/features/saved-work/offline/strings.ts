import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('offline', {
  newerVersion: 'A new version is available. Reload the page to update.',
  intercepted:
    'This address now returns a different page, such as a Wi-Fi login page. You are seeing the copy of Faultline cached in your browser.',
  showIntercepting: 'Show the other page',
  downloadOffline: 'Download for offline use',
  downloadOfflineHint:
    'Download the whole site (about 6 MB) into this browser, or save it as one file that opens from a disk or USB drive.',
  makeAvailableOffline: 'Make available offline',
  downloading: 'Downloading … {percent}%. Keep this tab open.',
  downloaded: 'Every page now opens in this browser without a connection.',
  downloadFailed: 'The download did not finish. Check your connection and free storage, and try again.',
  saveFile: 'Save faultline.html',
})

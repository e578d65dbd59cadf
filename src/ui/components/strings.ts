import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('kit', {
  close: 'Close {panel}',
  cancel: 'Cancel',
  historyFile: 'History file',
  viewFailed: '{view} cannot be shown. You can go on with the rest, and your run is untouched.',
  tryAgain: 'Try again',
  closeView: 'Close',
  pageFailed: 'Faultline has stopped working.',
  pageFailedHint:
    'What this browser has kept of your work is safe. Load the page again to go on; if it stops again, begin afresh and look under More → Saved work.',
  reload: 'Load the page again',
  startOver: 'Begin afresh',
})

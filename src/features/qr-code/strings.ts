import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('qr', {
  page: 'QR code',
  code: 'QR code for the address below',
  pausedAt: 'Paused at {time}',
  scan: 'Scan to open the run at this point. Your phone should show the same four-character checksum as this screen.',
  checksum: 'Run checksum',
  editsOmitted: 'This QR code opens the original scenario, without the changes made here.',
  stopsOmitted: 'This code opens the same run, without its custom pause points.',
  scanLecture: 'Scan to open the lecture. Notes and the correct answers to custom questions are not included.',
  lecture: 'Untitled lecture',
  parts: { one: '{count} part', other: '{count} parts' },
  showLecture: 'Show the whole lecture',
  showMoment: 'Show this moment',
  tooLong:
    'The link is {over} bytes too long for a QR code that can be scanned from the back of the room. The limit is {max} bytes.',
  localOnly:
    'Phones cannot open this page because it is only available on this computer. To show a QR code, open Faultline from a web address.',
  iframeWarning: 'This page is embedded in another page, so test the QR code with your own phone first.',
  sameNetwork: 'Only phones on your local network can open the link.',
  choosePart: 'Show the QR code for one part:',
  partTooLong: 'Even this single part is too long for a QR code.',
  exercise: 'Exercise: {goal}',
  partOf: 'Part {number} of “{lecture}”',
  scanPart: 'Scan to open this part of the lecture.',
  scanExercise: 'Scan to open the exercise.',
  otherPart: 'Choose another part',
  showWithoutStops: 'Show the run without pause points',
  showWithoutEdits: 'Show the original scenario',
  shareAnotherWay: 'Share a link or file instead',
  close: 'Close',
})

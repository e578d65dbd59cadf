import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('demo', {
  tooLongForCode:
    'The link is too long ({bytes} bytes; the limit is {max}), so its QR code would be too dense to scan from a distance. Share the link instead.',
  tooLongWithStops:
    'The link is too long for a QR code that can be scanned from the back of the room ({bytes} bytes; the limit is {max}). Share the link instead, or show a QR code for the run without its pause points.',
})

import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('embed', {
  systemTheme: 'System default',
  light: 'Light',
  dark: 'Dark',
  copy: 'Copy code',
  copied: 'Code copied.',
  notCopied: 'The browser blocked access to the clipboard. Select the code and copy it manually.',
})

import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('embed', {
  openInFaultline: 'Open in Faultline',
  embedThis: 'Embed this',
  embedPurpose: 'This moment, to put into a page or a slide. The page around it can play and steer it.',
  reachabilityNote: 'It shows the run only where the link above opens.',
  howTo: 'How to steer it',
  code: 'Code to embed',
  controls: 'Controls',
  autoplay: 'Plays at once',
  theme: 'Look',
  systemTheme: 'As the reader has it',
  light: 'Light',
  dark: 'Dark',
  copy: 'Copy code',
  copied: 'The code is copied',
  notCopied: 'The browser does not let the page copy: select the code and copy it yourself',
})

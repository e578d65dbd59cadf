import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('hall', {
  stopsAndDemo: 'Pause points and demos',
  liveVoting: 'Live voting',
  qrCode: 'QR code for this point in the run',
  blackout: 'Black screen',
  spotlight: 'Spotlight the selected node',
  draw: 'Draw on the graph',
  colours: 'Toggle dark mode',
  speakerWindow: 'Speaker view',
  library: 'Course',
  share: 'Share',
  manyRuns: 'Many runs',
  runs: 'All runs',
  algorithm: 'Pseudocode',
  inspector: 'Side panel',
  saved: 'Saved work',
  help: 'Help and settings',
  end: 'End presentation',
})

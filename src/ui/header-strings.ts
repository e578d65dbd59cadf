import { defineStrings } from '../lib/i18n.ts'

export const strings = defineStrings('header', {
  faultline: 'Faultline',
  chapter: 'chapter {chapter}',
  readEssay: 'Read its essay',
  page: 'Page',
  more: 'More',
  library: 'Library',
  build: 'Build your own',
  workshop: 'Workshop: write a protocol',
  validation: 'Is it true?',
  manyRuns: 'Many runs',
  share: 'Share',
  details: 'Evidence and details',
  stops: 'Stops',
  liveVoting: 'Let the hall take part',
  join: 'Join a lecture',
  saved: 'Saved work',
  logs: 'Logs instead of the stage',
  stage: 'Stage instead of the logs',
  help: 'Help and settings',
  present: 'Present',
})

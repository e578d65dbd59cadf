import { defineStrings } from '../lib/i18n.ts'

export const strings = defineStrings('header', {
  course: 'Course',
  algorithms: 'Algorithms',
  challenges: 'Challenges',
  practice: 'Practice',
  worksheet: 'Worksheet',
  teach: 'Teach',
  search: 'Search',

  share: 'Share',
  present: 'Present',
  build: 'Build your own cluster',
  manyRuns: 'Many runs',
  liveVoting: 'Live voting',
  saved: 'Saved work',
  help: 'Help and settings',
})

import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('searchPage', {
  algorithms: 'Algorithms',
  scenarios: 'Scenarios',
  chapters: 'Chapters',
  challenges: 'Challenges',
  questions: 'Practice questions',
  tools: 'Tools and pages',
})

import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('essay', {
  chapterPage: 'Chapter {number} overview',
})

import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('pictures', {
  saveStage: 'Save the graph as {format}',
})

import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('logLines', {
  response: '{server} answers {client}, who asked “{request}”: {answer}.',
})

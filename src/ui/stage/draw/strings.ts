import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('stage', {
  differs: 'in a different state in the other run',
  stage: 'Stage: nodes, messages and links',
  nodeOrLink: '{thing}; menu',
  region: 'Region {name}; menu',
  message: '{message}; drop, or menu',
  figureServer: '{thing}; kill or bring back',
  figureLink: '{thing}; cut or mend',
  figureMessage: '{thing}; drop',
  times: '× {count}',
  menu: 'Menu',
  menuOf: 'Menu of {thing}',
  lastResponse: 'What {client} asked last: {answer}',
})

import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('stage', {
  differs: 'has a different state in the other run',
  stage: 'Graph of nodes, messages and links',
  nodeOrLink: '{name}; open menu',
  region: 'Region {name}; open menu',
  message: '{message}; drop the message or open its menu',
  figureServer: '{name}; kill or restart',
  figureLink: '{name}; cut or heal',
  figureMessage: '{name}; drop',
  times: '× {count}',
  waitsFor: 'waits for',
  menu: 'Menu',
  menuOf: 'Actions for {name}',
  lastResponse: '{client}’s last request: {answer}',
})

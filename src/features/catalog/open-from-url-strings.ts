import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('openFromUrl', {
  noScenario: 'There is no scenario “{id}”. The Course page lists all scenarios.',
  noScenarioButNearest: 'There is no scenario “{id}”. The closest match is {near}, “{title}”.',
  openNearest: 'Open it',
  noVariant: '“{scenario}” has no variant “{id}”. Its variants are: {variants}.',
})

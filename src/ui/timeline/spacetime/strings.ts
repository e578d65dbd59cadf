import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('spacetime', {
  before: '{event}, happens before the selected event',
  after: '{event}, happens after the selected event',
  concurrent: '{event}, concurrent with the selected event',

  nodeRole: '{node}, {role}',
  nodeStale: '{node}, {role}, stale',
})

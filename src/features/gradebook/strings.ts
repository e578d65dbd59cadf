import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('gradebook', {
  'moodle-worksheet': 'Download for Moodle',
  canvas: 'Download for Canvas',
  roster: 'Download table',

  filesOrder: 'original order',
  nameOrder: 'name',
  pointsOrder: 'points',
  points: 'Points',
})

import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('transport', {
  timeTools: 'Playback options, speed {speed}',
  timeToolsLooping: 'Playback options, speed {speed}, loop on',
})

import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('node', {
  roleAndEpoch: '{role} · {epoch}',
  noOtherLeaderInGroup: 'no other leader in its group',
  noOtherLeader: 'no other leader',
})

import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('manualDelivery', {
  queue: 'Waiting messages and running timers',
  noMessages: 'No message is waiting. Fire a timer to continue.',
  nothing: 'No message is waiting and no timer is running.',
  down: 'crashed',
  paused: 'paused',
  deliver: 'Deliver {message} from {from} to {to}',
  menu: 'More actions for {message} from {from} to {to}',
  recommended: 'Hint: {why}',
  forbidden: 'Not allowed: {why}',
  irrelevant: 'Irrelevant: {why}',
})

import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('trace', {
  clockCycle:
    '{file} has impossible vector clocks: they imply that {event} and {cause} each happen before the other. Check how the program updates its clock.',
  clockDecrease:
    '{file} has impossible vector clocks: {event} happens after {cause}, but its entry for {host} is lower. No entry may decrease from an event to one that happens after it. Check how the program updates its clock.',
})

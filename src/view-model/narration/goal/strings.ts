import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('goal', {
  faultsRemoved: 'You may not remove the faults of the original run.',
  partitionChanged:
    'The partition must separate the same servers as in the original run, and it must start before the same request.',
  keepAuthoredFault: 'Do not change the {fault} from the original run.',
  keepFaultTime: 'The {fault} must happen at about the same time as in the original run.',
  changeOnlyRequestTime: 'You may change only the time of the request “{request}”.',
  otherRequest: 'You may not change the client or the time of the request “{request}”.',
  mustBeOn: '“{setting}” must be on for the whole run.',
  mustBeOff: '“{setting}” must be off for the whole run.',
  goalExactly: '{measure}: {value}. The goal is {wanted}.',
  goalAtLeast: '{measure}: {value}. The goal is at least {wanted}.',
  goalAtMost: '{measure}: {value}. The goal is at most {wanted}.',
  goalBetween: '{measure}: {value}. The goal is between {min} and {max}.',
  mustHold: '“{guarantee}” must hold until the end of the run.',
  mustBreak: '“{guarantee}” must be violated at the end of the run.',
})

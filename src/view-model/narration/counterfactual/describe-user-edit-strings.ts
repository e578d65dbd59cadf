import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('did', {
  killed: 'You killed {node}.',
  restarted: 'You started {node} again.',
  paused: 'You paused {node}.',
  resumed: 'You woke {node}.',
  wiped: { one: 'You wiped the disk of {node}.', other: 'You wiped the disks of {node}.' },
  partitioned: 'You cut the network.',
  cut: 'You cut {from} from {to}.',
  cutMany: 'You cut {count} links.',
  healed: 'You healed the network.',
  healedPartition: 'You healed the partition.',
  healedLink: 'You healed {from}’s link to {to}.',
  healedMany: 'You healed {count} links.',
  dropped: 'You dropped a message from {from} to {to}.',
  skewed: 'You set the clock of {node}.',
  skewedUntil: 'You set the clock of {node}, until it is set again at {time}.',
  set: 'You set “{knob}” to {value}.',
  yourAction: 'Your act: {act}.',
  lastedUntil: '{did} That lasted until {time}.',
  fromLink: 'Done in this run: {act}.',
  undone: 'Taken back: {act}.',
})

import { defineStrings } from '../../lib/i18n.ts'

/** UI strings for interventions, client requests and operator commands. */
export const strings = defineStrings('orders', {
  crash: 'Crash {node}',
  restart: 'Restart {node}',
  wipe: 'Wipe {node}’s disk',
  pause: 'Pause {node}',
  resume: 'Resume {node}',
  slow: 'Slow {node} by {time} per event',
  skew: 'Set {node}’s clock offset to {offset}',
  drift: 'Set {node}’s clock drift to {number} ppm',
  timeout: 'Fire {node}’s {timer} timer',
  byzantine: 'Make {node} Byzantine: “{strategy}”',
  send: 'Send {message} from {node} to {recipients}',
  remove: 'Remove {node}',
  partition: 'Partition {sides}',
  cut: 'Cut {link}',
  slowLink: 'Slow {link} by {time}',
  heal: 'Heal the network',
  drop: 'Drop {message}',
  replay: 'Deliver a late copy of {message}',
  replayLost: 'Deliver the lost {message} late',
  duplicate: 'Duplicate {message}',
  hold: 'Hold {message}',
  release: 'Deliver {message}',
  tamper: 'Tamper with {message}',

  // Requests.
  write: 'write {value}',
  read: 'read',
  append: 'append {value}',
  add: 'add {value}',
  cas: 'set from {expected} to {next}',
  casKey: 'set {key} from {expected} to {next}',
  enqueue: 'enqueue {value}',
  dequeue: 'dequeue',
  answeredAt: 'response at {time}',
  answeredLate: 'late response at {time}',

  // Transaction operations.
  reads: 'reads {rows}',
  finds: 'finds {rows}',
  writes: 'writes {rows}',
  appends: 'appends {rows}',
})

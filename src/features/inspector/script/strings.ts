import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('script', {
  script: 'Faults and actions',
  undo: 'Undo',
  redo: 'Redo',
  empty: 'No faults yet. When you drop a message, cut a link or crash a server, the fault is listed here.',
  timeOf: 'Time of “{action}” (ms)',
  ms: 'ms',
  delete: 'Delete “{action}”',
  moves: { one: '{count} move in manual delivery', other: '{count} moves in manual delivery' },
  done: 'applied',
  armed: 'waiting for a matching message',
  unfit: 'not applied: {reason}',
  pending: 'scheduled',

  stops: 'Pause points and questions',
  lesson: 'Lesson and sources',
  settings: 'Settings',
  cluster: 'Cluster',
  network: 'Network',
  requests: 'Requests',
  rules: 'Safety rules',
  simulation: 'Seed, speed and length',
  drafts: 'Drafts ({count})',
  clear: 'Remove all faults and actions',
})

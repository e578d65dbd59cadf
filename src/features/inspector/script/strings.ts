import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('script', {
  script: 'The script: every act, and when',
  undo: 'Undo',
  redo: 'Redo',
  empty: 'Nothing yet. Drop a message, cut a link or kill a server, and it stands here.',
  timeOf: 'Time of: {act}, in ms',
  ms: 'ms',
  delete: 'Delete: {act}',
  done: 'done',
  armed: 'waits for its message',
  unfit: 'did not apply: {reason}',
  pending: 'not yet',

  stops: 'Where it stops, and what is asked',
  lesson: 'The lesson, and where it comes from',
  customize: 'Make it your own',
  customizeHint: 'Other nodes, links, clients and requests: a scenario of your own, which begins as this one.',
  changeScenario: 'Change this scenario …',
})

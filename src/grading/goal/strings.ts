import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('goal-grading', {
  reached: 'Goal reached.',
  missed: 'Goal not reached. {why}',
  nodes: 'servers',
  clients: 'clients',
  network: 'network settings',
  seed: 'random seed',
  workload: 'requests',
  program: 'program code',

  holds: '“{guarantee}” holds',
  violated: '“{guarantee}” is violated',
})

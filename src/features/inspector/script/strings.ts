import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('script', {
  script: 'Faults and actions',

  stops: 'Pause points and questions',
  lesson: 'Lesson and sources',
  settings: 'Settings',
  cluster: 'Cluster',
  network: 'Network',
  requests: 'Requests',
  rules: 'Safety rules',
  simulation: 'Seed, speed and length',
})

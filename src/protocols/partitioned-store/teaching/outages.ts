import type { OutageSandbox } from '#protocols/sandbox-kit/outages.ts'
import { cutOff, note } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../spec.ts'

const partition = cutOff('n2', 'c3', 'c4')

export const outages: readonly OutageSandbox<NoteName>[] = [
  {
    scenarioId: 'H2',
    slug: 'serial-execution',
    title: 'VoltDB: partition detection',
    subtitle: 'Both servers store all the data. VoltDB enables partition detection by default.',
    size: 2,
    recipe: {
      title: 'No partition detection',
      text: 'Draw a Partition line between S1 and S2. Which server continues?',
      rulesOff: ['partition-detection'],
      steps: [partition, note('goesOnAlone'), note('goesOnAlone')],
      violates: 'one-writer-at-once',
      answer:
        'Without partition detection, each server assumes that the other has failed, and continues as a separate database.',
    },
    remedy: {
      text: 'Use Set up to turn on partition detection. Repeat the partition.',
      rulesOn: ['partition-detection'],
      steps: [partition, note('stopsAsHalf')],
      keeps: 'one-writer-at-once',
      answer:
        '{node} shuts down, because only the half with the lowest id may continue. So a crash of {lowest} would stop the whole database.',
    },
  },
]

import type { OutageSandbox } from '#protocols/sandbox-kit/outages.ts'
import { cutOff, heal, note, wait } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../spec.ts'

/** Gives the chart a second without faults to compare with. */
const normalOperation = [wait(1000)]
const disruption = [cutOff('c1', 'n1'), wait(600), heal]

export const outages: readonly OutageSandbox<NoteName>[] = [
  {
    scenarioId: 'A14',
    slug: 'retry-storms',
    title: 'DynamoDB, 2015: a retry storm',
    subtitle:
      'The balancer stands for the storage servers, and S1 to S3 for the metadata service. All numbers are ours.',
    recipe: {
      title: 'Retry storm',
      text: 'Draw a Partition line between the balancer and the servers. Heal once the calls triple.',
      knobs: { remedy: 'none', callTimeoutMs: 200 },
      setUp: normalOperation,
      steps: [...disruption, note('lineFull')],
      answer: 'The partition was over, but the retries kept up the overload, and {node}’s queue filled up.',
    },
    remedy: {
      text: 'Use Set up for a longer timeout, as AWS announced. Repeat the brief partition, and heal.',
      knobs: { remedy: 'none', callTimeoutMs: 1500 },
      setUp: normalOperation,
      steps: [...disruption, note('silent')],
      settleMs: 2000,
      never: ['lineFull'],
      answer:
        'No queue has filled up. But a lost call now waits 1.5 s for its retry, and a longer fault can still start a storm.',
    },
  },
]

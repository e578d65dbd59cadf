import type { Study } from '../study.ts'
import {
  assumptions,
  consistent,
  exponential,
  paper,
  readIn,
  readsLaterBy,
  scenario,
  tolerance,
  wars,
} from './setups/pbs.ts'

const writesAt = (lambda: number) => wars(exponential(lambda), exponential(1))

export const study: Study = {
  title: 'Slow writes make stale reads',
  claim:
    'With three replicas and R = W = 1, a read right after a write sees it 94 times in 100 if writes travel four times as fast as other messages, and 41 times if they take ten times as long.',
  source: { ...paper, where: '§5.3' },
  readIn,
  assumptions: [...assumptions, 'All delays are exponential. Those of other messages than writes have a mean of 1 ms.'],
  tolerance,
  scenario,
  axis: { title: 'Mean delay of a write, and when the read begins' },
  seeds: 100,
  series: { consistent },
  points: [
    {
      label: '0.25 ms, at once',
      x: 1,
      patch: { network: writesAt(4) },
      published: { consistent: { value: 94, tolerance: 1.3 } },
    },
    {
      label: '0.25 ms, after 1 ms',
      x: 2,
      patch: { network: writesAt(4), script: readsLaterBy(1) },
      published: { consistent: { value: 99.9, tolerance: 0.15 } },
    },
    {
      label: '10 ms, at once',
      x: 3,
      patch: { network: writesAt(0.1) },
      published: { consistent: { value: 41, tolerance: 2.1 } },
    },
    {
      label: '10 ms, after 65 ms',
      x: 4,
      patch: { network: writesAt(0.1), script: readsLaterBy(65) },
      published: { consistent: { value: 99.9, tolerance: 0.15 } },
    },
  ],
}

import type { ValidationStudy } from '../study.ts'
import {
  pbsAssumptions,
  exponentialDelay,
  pbsPaper,
  buildReadDelayScript,
  createPbsWarsNetwork,
  pbsStudyDefaults,
  toPbsStudyPoints,
} from './setups/pbs.ts'

const networkWithWriteRate = (lambda: number) => createPbsWarsNetwork(exponentialDelay(lambda), exponentialDelay(1))

export const study: ValidationStudy = {
  title: 'Bounded staleness: slow writes cause stale reads',
  claim:
    'With three replicas and R = W = 1, a read right after a write sees that write 94% of the time if writes travel four times as fast as other messages. The rate is 41% if writes take ten times as long as other messages.',
  source: { ...pbsPaper, where: '§5.3' },
  ...pbsStudyDefaults,
  assumptions: [
    ...pbsAssumptions,
    'All delays are exponentially distributed. Messages other than writes have a mean delay of 1 ms.',
  ],
  axis: { title: 'Mean write delay and read start time' },
  points: toPbsStudyPoints(
    ['0.25 ms, immediately', { network: networkWithWriteRate(4) }, 94, 1.3],
    ['0.25 ms, after 1 ms', { network: networkWithWriteRate(4), script: buildReadDelayScript(1) }, 99.9, 0.15],
    ['10 ms, immediately', { network: networkWithWriteRate(0.1) }, 41, 2.1],
    ['10 ms, after 65 ms', { network: networkWithWriteRate(0.1), script: buildReadDelayScript(65) }, 99.9, 0.15],
  ),
}

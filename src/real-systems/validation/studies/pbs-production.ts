import type { ValidationStudy } from '../study.ts'
import {
  pbsAssumptions,
  pbsLinkedInDiskNetwork,
  pbsLinkedInSsdNetwork,
  pbsPaper,
  buildReadDelayScript,
  pbsYammerNetwork,
  pbsStudyDefaults,
  toPbsStudyPoints,
} from './setups/pbs.ts'

export const study: ValidationStudy = {
  title: 'Stale reads with production latencies from LinkedIn and Yammer',
  claim:
    'With R = W = 1 and delays measured in production, a read right after a write sees that write 97.4% of the time on SSDs, but only 43.9% of the time on spinning disks. More replicas make stale reads more likely.',
  source: { ...pbsPaper, where: '§5.6 and §5.7, with the delays from Table 3' },
  ...pbsStudyDefaults,
  assumptions: [
    ...pbsAssumptions,
    'The delays follow the paper’s fitted distributions: a Pareto body with an exponential tail. There are three replicas unless stated otherwise.',
  ],
  axis: { title: 'Delays' },
  points: toPbsStudyPoints(
    ['SSD', { network: pbsLinkedInSsdNetwork }, 97.4, 0.6],
    ['Yammer', { network: pbsYammerNetwork }, 89.3, 1.1],
    ['Disk, after 10 ms', { network: pbsLinkedInDiskNetwork, script: buildReadDelayScript(10) }, 92.5, 0.9],
    ['Disk, 2 replicas', { network: pbsLinkedInDiskNetwork, nodes: 2 }, 57.5, 1.7],
    ['Disk', { network: pbsLinkedInDiskNetwork }, 43.9, 1.7],
    ['Disk, 10 replicas', { network: pbsLinkedInDiskNetwork, nodes: 10 }, 21.1, 1.4],
  ),
}

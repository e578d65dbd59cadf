import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const pbftPaper = {
  title: 'Practical Byzantine Fault Tolerance, OSDI',
  author: 'Miguel Castro and Barbara Liskov',
  year: 1999,
}

const point = (replicas: number, value: number): StudySweepPoint => ({
  label: String(replicas),
  x: replicas,
  patch: { nodes: replicas },
  published: { total: { value, tolerance: 0 } },
})

export const study: ValidationStudy = {
  title: 'PBFT: messages per request',
  claim:
    'A request passes through the pre-prepare, prepare and commit phases, and every replica replies. With N replicas, that takes 2N² − N + 1 messages.',
  source: { ...pbftPaper, where: '§4.1 and §4.2' },
  provenance:
    'We calculated the formula from the paper’s normal case: 1 request, N − 1 PRE-PREPARE, (N − 1)² PREPARE and N(N − 1) COMMIT messages, and N replies.',
  isDerived: true,
  assumptions: [
    'A multicast counts as one message per receiver, and a replica sends no message to itself.',
    'There is one request and no fault, so there is no retransmission, checkpoint or view change. The paper’s optimizations are not used.',
  ],
  tolerance: 'The tolerance is zero, because the counts do not depend on chance.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'pbft-messages',
    title: 'One request without faults',
    question: 'How many messages does PBFT send for one request?',
    sources: [pbftPaper],
    protocol: 'pbft',
    nodes: 4,
    clients: 1,
    network: { delayMs: [10, 10] },
    workload: [{ atMs: 0, client: 'c1', op: 'submit', value: 'A' }],
    endMs: 1000,
  },
  axis: { title: 'Replicas', unit: '' },
  seeds: 1,
  series: { total: { title: 'Messages', unit: '', measure: 'messagesSent', statistic: 'mean' } },
  points: [point(4, 29), point(7, 92), point(10, 191)],
}

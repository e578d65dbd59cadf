import type { Algorithm, AlgorithmSandbox } from '#content/sandbox-kit/definition.ts'
import { createLockingSandbox, createDeadlockRingSchedule, DETECTION_TIMING } from './shared/locking.ts'
import { allReleased, click, hold, note } from '#content/sandbox-kit/tasks.ts'

export const algorithm: Algorithm = {
  name: 'Edge chasing',
  family: 'Locking and deadlock',
  keywords: 'Chandy–Misra–Haas',
  summary: 'Probes follow the edges of the wait-for graph. A probe that returns to its initiator has found a cycle.',
  scenarios: ['edge-chasing'],
  aliases: ['Chandy–Misra–Haas', 'Chandy-Misra', 'CMH', 'distributed deadlock detection'],
  terms: {
    'edge chasing':
      'detecting a deadlock by sending probes along wait-for edges; a probe that returns to its initiator has found a cycle',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createLockingSandbox('edge-chasing', 'Chandy, Misra and Haas, 1983', createDeadlockRingSchedule, DETECTION_TIMING),
  keyEvents: ['waits', 'startsProbe', 'forwardsProbe', 'detects', 'commits'],
  tasks: [
    {
      text: 'Click Try deadlock. Follow one probe around the cycle.',
      steps: [click('Try deadlock'), note('forwardsProbe'), note('detects')],
      answer: 'A probe returns to its initiator, which proves the cycle {cycle}.',
    },
    {
      text: 'Hold a probe, then release it. Is the deadlock still found?',
      setUp: [click('Try deadlock')],
      steps: [hold({ type: 'probe' }, 300), note('detects'), note('aborts')],
      shows: allReleased,
      answer: 'A deadlock does not go away, so a late probe still finds it.',
    },
    {
      text: 'Use Set up to switch off the rule of one victim per cycle. Click Try deadlock.',
      rulesOff: ['one-victim'],
      steps: [click('Try deadlock')],
      violates: 'one-victim-per-cycle',
    },
  ],
}

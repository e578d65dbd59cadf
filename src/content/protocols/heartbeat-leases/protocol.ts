import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, heartbeat } from './definitions.ts'
import { label, marks, view } from './view.ts'

/**
 * Signs of life, and what is made of their absence: members that watch each other, alone or with the help of others, and a monitor
 * that hands out work, at once or by leases.
 */
export const protocol = defineProtocol(heartbeat, rules, {
  id: 'heartbeat',
  version: 2,
  title: 'Heartbeats and leases',
  operations: [
    {
      op: 'ask',
      label: 'Ask',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'reach {key} through {to}',
      serverArgument: { in: 'key', label: 'Who is to be reached', except: 'asked' },
    },
  ],
  invariants,
  metrics: measures,
  view,
  label,
  visuals: marks,
  replicates: false,
  start: boot,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'booting',
    on: {
      request: { actions: 'serve' },
      forward: { actions: 'pass' },
      answer: { actions: 'passBack' },
    },
    states: {
      booting: {
        on: {
          start: [
            { guard: 'watchesAsAll', target: 'member', actions: ['beginToWatch', 'beatAll'] },
            { guard: 'isFirst', target: 'monitor', actions: 'beginToLend' },
            { target: 'worker', actions: 'ask' },
          ],
        },
      },
      member: {
        on: {
          beatTimeout: { actions: 'beatAll' },
          beat: { actions: 'hear' },
          silenceTimeout: { actions: 'missSigns' },
          probe: { actions: 'tryTarget' },
          ping: { actions: 'answerPing' },
          pong: { actions: 'passOn' },
          reached: { actions: 'believeHelper' },
          probeTimeout: { actions: 'giveUpProbe' },
        },
      },
      monitor: {
        on: {
          beat: { actions: 'grant' },
          silenceTimeout: { actions: 'missWorkers' },
          handoverTimeout: { actions: 'handOver' },
        },
      },
      worker: {
        on: {
          beatTimeout: { actions: 'ask' },
          invite: { actions: 'ask' },
          grant: { actions: 'accept' },
          workTimeout: { actions: 'doWork' },
          leaseTimeout: { actions: 'endLease' },
        },
      },
    },
  },
})

import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as asking from './rules/asking.ts'
import * as finding from './rules/finding.ts'
import * as moving from './rules/moving.ts'
import * as working from './rules/working.ts'
import { boot, diskSchema, services } from './definitions.ts'
import { label, marks, replica, view } from './view.ts'

const coming = [
  // Its answer will do.
  { guard: 'isInHand' },
  { guard: 'hasMoved', actions: 'passOn' },
  { guard: 'isFull', actions: 'refuse' },
] as const

const rules = { ...working, ...asking, ...moving, forget: finding.forget }

/** Services that ask each other: each works on one request after the other, and answers when those that it asks have answered. */
export const protocol = defineProtocol(services, rules, {
  id: 'services',
  version: 1,
  title: 'Services that call each other',
  operations: [
    {
      op: 'ask',
      label: 'Ask for something',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'show {key}',
    },
    {
      op: 'mend',
      label: 'Have something mended',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'mend {key}',
    },
    {
      op: 'pay',
      label: 'Pay',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'append',
      template: 'pay {value} from {key}',
    },
    {
      op: 'put',
      label: 'Have something kept',
      by: 'client',
      takes: ['key', 'value'],
      valueMayBeServer: true,
      template: 'set {key} to {value}',
    },
    {
      op: 'look',
      label: 'Look at what is kept',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'show {key}',
    },
    { op: 'job', label: 'One more request', by: 'operator', takes: ['key'], template: 'show {key}' },
  ],
  invariants,
  metrics: measures,
  view,
  label,
  visuals: marks,
  replica,
  replicates: false,
  start: boot,
  diskSchema,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'free',
    on: {
      answer: { actions: 'hearAnswer' },
      refuse: { actions: 'hearRefusal' },
      answerTimeout: { actions: 'missAnswers' },
      move: { actions: 'moveIn' },
      movedIn: { actions: 'letGo' },
      moveTimeout: { actions: 'sendOver' },
      forgetTimeout: { actions: 'forget' },
    },
    states: {
      free: {
        on: {
          request: [...coming, { target: 'busy', actions: 'take' }],
          call: [...coming, { target: 'busy', actions: 'take' }],
          op: [...coming, { target: 'busy', actions: 'take' }],
        },
      },
      busy: {
        on: {
          request: [...coming, { actions: 'lineUp' }],
          call: [...coming, { actions: 'lineUp' }],
          op: [...coming, { actions: 'lineUp' }],
          workTimeout: [
            { guard: 'isSomebodyInLine', actions: ['finishWork', 'takeNext'] },
            { target: 'free', actions: 'finishWork' },
          ],
        },
      },
    },
  },
})

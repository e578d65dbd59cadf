import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, persistent, twoPhaseCommit } from './definitions.ts'
import { label, marks, view } from './view.ts'

/**
 * Two-phase commit with presumed abort: Gray, "Notes on Data Base Operating Systems", 1978; Mohan, Lindsay & Obermarck, "Transaction
 * Management in the R* Distributed Database Management System", 1986. The first server coordinates, the others are banks.
 */
export const protocol = defineProtocol(twoPhaseCommit, rules, {
  id: 'two-phase-commit',
  version: 3,
  title: 'Two-phase commit',
  leaderTitle: null,
  operations: [
    {
      op: 'transfer',
      label: 'Transfer',
      by: 'client',
      takes: ['key', 'value'],
      template: 'transfer {value}',
      serverArgument: { in: 'pair', label: 'From → to', except: 'first' },
    },
    {
      op: 'read',
      label: 'Read the account of',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'read the account of {key}',
      serverArgument: { in: 'key', label: 'Account of', except: 'first' },
    },
  ],
  invariants,
  metrics: measures,
  optionalChecks: [{ check: 'falls-silent' }],
  view,
  label,
  visuals: marks,
  // Each account is at one bank: nobody holds a copy of anything.
  replicates: false,
  start: boot,
  persistent,
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isCoordinator', target: 'coordinator', actions: 'open' },
            { guard: 'isInDoubt', target: 'bank.inDoubt', actions: 'comeBackInDoubt' },
            { target: 'bank' },
          ],
        },
      },
      coordinator: {
        initial: 'idle',
        on: {
          request: { actions: 'take' },
          done: { actions: 'confirm' },
          inquiry: { actions: 'answer' },
          resendTimeout: { actions: 'tellAgain' },
        },
        states: {
          idle: { always: { guard: 'hasNext', target: 'voting', actions: 'begin' } },
          voting: {
            on: {
              vote: [
                { guard: 'isRefusal', target: 'idle', actions: 'abortRefused' },
                { guard: 'isLastYes', target: 'idle', actions: 'commit' },
                { guard: 'isOfThis', actions: 'countYes' },
              ],
              votesTimeout: { target: 'idle', actions: 'abortUnanswered' },
            },
          },
        },
      },
      bank: {
        initial: 'free',
        on: { inquiry: { actions: 'help' } },
        states: {
          free: {
            on: {
              prepare: [{ guard: 'canPromise', target: 'inDoubt', actions: 'promise' }, { actions: 'refuse' }],
              verdict: { actions: 'hearTooLate' },
              request: { actions: 'serve' },
            },
          },
          inDoubt: {
            on: {
              prepare: { actions: 'refuse' },
              verdict: [{ guard: 'isAwaited', target: 'free', actions: 'obey' }, { actions: 'hearTooLate' }],
              doubtTimeout: [{ guard: 'mayGiveUp', target: 'free', actions: 'giveUp' }, { actions: 'wonder' }],
              request: { actions: 'keepWaiting' },
            },
          },
        },
      },
    },
  },
})

import { defineProtocolSpec, type ProtocolConfigOf } from '../protocol-kit/protocol-spec.ts'
import type { MaelstromBody, ReportedRole } from './maelstrom-lines.ts'

/** The isolation levels that a run can require. Each has a checker with the same id. */
export const recordedIsolationLevels = [
  'read-uncommitted',
  'read-committed',
  'repeatable-read',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const

export const recordedSpec = defineProtocolSpec({
  types: {} as { state: ReportedRole; messages: MaelstromBody },
  timers: ['request'],
  settings: {
    clientTimeoutMs: { kind: 'number', default: 1000, min: 1, max: 60_000, unit: 'ms', label: 'Client timeout' },
    skipsRequests: { kind: 'flag', default: false, label: 'A waiting client keeps only its newest request' },
    lenient: { kind: 'flag', default: false, label: 'Ignore requests that return error 20 or 22 (lin-kv)' },
    isolation: {
      kind: 'choice',
      default: 'strict-serializable',
      choices: recordedIsolationLevels,
      label: 'Required isolation level (transactions)',
    },
  },
  safety: {},
  sentences: {
    clientTimedOut:
      'No response from {server} reached {node} within {waitedMs} ms, so the outcome of its {op} is unknown.',
    invalidResponse: 'The response from {server} to {node} is invalid: {problem}.',
  },
})

export type RecordedConfig = ProtocolConfigOf<typeof recordedSpec>

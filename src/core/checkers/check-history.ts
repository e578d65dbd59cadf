import type { Value } from '../engine/protocol.ts'
import type { Call, History } from './history.ts'
import { describeIncrements, describeInitialAssumptions } from './isolation/assumptions.ts'
import { checkIsolation } from './isolation/check.ts'
import type { Isolation } from './isolation/result.ts'
import { labelHistory, unlabelValue } from './labels.ts'
import { judgeLinearizable } from './linearizability/check.ts'
import { blameFailedWrite, FAIL_ADVICE } from './linearizability/failed-writes.ts'
import type { Linearizability, Refuted } from './linearizability/result.ts'
import { reviewGuessedInitial } from './linearizability/unknown-initial.ts'
import { checkWorkload } from './maelstrom/check.ts'
import type { WorkloadResult } from './maelstrom/result.ts'
import { whenAnswered } from './operation-strings.ts'
import { counted } from './strings.ts'

export type Judgement = Linearizability | Isolation | WorkloadResult

interface Options {
  /** Nobody says what was there at first: what the history takes for it is a guess. */
  readonly isInitialAssumed?: boolean
  /** Nobody says what it is about. */
  readonly isModelAssumed?: boolean
  /** Told now and then what share is done, from 0 to 1. */
  readonly onProgress?: (share: number) => void
}

/** Judges a recorded history as what it is about. What nothing speaks for is undecided, not kept. */
export function checkHistory(history: History, options: Options = {}): Judgement {
  const { labelled, keyOf } = labelHistory(withEmptyStrings(history))
  const unlabelKey = <T extends { readonly key?: string }>(part: T): T =>
    part.key === undefined ? part : { ...part, key: keyOf(part.key) }
  if (history.model === 'list-append' || history.model === 'rw-register') {
    const isolation = checkTransactions(labelled, options)
    const anomalies = isolation.anomalies.map((anomaly) =>
      unlabelKey({ ...anomaly, ...(anomaly.cycle && { cycle: anomaly.cycle.map(unlabelKey) }) }),
    )
    return { ...isolation, anomalies }
  }
  const workload = checkWorkload(labelled)
  if (workload) return workload
  const found = checkObjects(labelled, options)
  if (found.holds === false) return unlabelKey(found)
  if (found.holds || found.holdsIf === undefined || found.holdsIf === 'any') return found
  return { ...found, holdsIf: { value: unlabelValue(found.holdsIf.value) } }
}

/** In the kv model a missing key holds the empty string, so a read of null must not match other strings. */
function withEmptyStrings(history: History): History {
  if (history.model !== 'kv' || history.initial === 'any') return history
  const isMissing = ({ does, outcome, output }: Call) => does === 'read' && outcome === 'ok' && output === null
  return {
    ...history,
    calls: history.calls.map((call) => (isMissing(call) ? { ...call, output: '' } : call)),
  }
}

function checkTransactions(history: History, options: Options): Isolation {
  const isInitialAssumed = options.isInitialAssumed === true || history.initial === 'any'
  const isolation = checkIsolation(history, {
    ...options,
    isInitialAssumed,
    describeAssumptions: (anomalies, survey) => [
      ...(isInitialAssumed ? describeInitialAssumptions(anomalies, survey) : []),
      ...describeIncrements(survey),
    ],
  })
  const silence = silenceOf(history)
  if (isolation.holds && silence !== null) return { ...isolation, holds: null, why: silence }
  const involved = isolation.anomalies[0]?.transactions ?? []
  const failed = history.calls.find(({ id, outcome }) => outcome === 'failed' && involved.includes(id))
  if (!failed) return isolation
  const why = `${isolation.why} ${failed.id} is recorded as failed ${whenAnswered(failed)}. ${FAIL_ADVICE}`
  return { ...isolation, why }
}

function checkObjects(history: History, options: Options): Linearizability {
  const found = judgeLinearizable(history, options)
  if (found.holds === false) return reviewViolation(history, found, options)
  if (found.holds === null || history.calls.some(tellsState)) return found
  const silence = silenceOf(history)
  if (silence !== null) return { holds: null, why: silence }
  return { ...found, why: `${found.why} Nobody read anything, so little could have spoken against it.` }
}

/** Checks whether a violation is caused by a guess or by a mistake in the recording. */
function reviewViolation(history: History, found: Refuted, options: Options): Linearizability {
  const { isInitialAssumed = false, isModelAssumed = false } = options
  // A queue need not be FIFO: Knossos has a model for each kind.
  if (isModelAssumed && history.model === 'fifo-queue') {
    const loose = checkObjects({ ...history, model: 'unordered-queue' }, options)
    if (!loose.holds) return loose
    const why = `${found.why} It holds if the queue need not keep the order.`
    return { holds: null, why, holdsAs: 'unordered-queue' }
  }
  const blame = blameFailedWrite(history, found)
  const refuted = { ...found, why: blame ?? found.why }
  const reviewed = isInitialAssumed ? reviewGuessedInitial(history, refuted) : refuted
  if (reviewed.holds !== false) return blame ? { ...reviewed, why: `${blame} ${reviewed.why}` } : reviewed
  const model = isModelAssumed ? eventualModels[history.model] : undefined
  if (!model || !checkWorkload({ ...history, model })?.holds) return reviewed
  const why = `${reviewed.why} The history is valid by Maelstrom's weaker rule for ${model}.`
  return { ...reviewed, why, holdsAs: model }
}

/** The eventually consistent workloads that have the same operations as a linearizable model. */
const eventualModels: Partial<Record<History['model'], History['model']>> = {
  set: 'g-set',
  counter: 'pn-counter',
}

/** Of what only grows, reads alone show what became of it; of what is replaced an acknowledged write says something too. */
const growing: readonly History['model'][] = [
  'set',
  'list',
  'counter',
  'fifo-queue',
  'unordered-queue',
  'list-append',
  'rw-register',
]

/** Why the history says nothing about the object; null: it does. */
function silenceOf({ model, calls }: History): string | null {
  const answered = calls.filter(({ outcome }) => outcome === 'ok')
  if (calls.length === 0) return 'Nothing was asked, so there is nothing to judge.'
  if (answered.length === 0)
    return `Nothing is known to have been done: ${counted(calls.length, 'operation')}, and none was answered OK.`
  if (answered.some(tellsState) || !growing.includes(model)) return null
  return `Nobody read anything, so ${counted(answered.length, 'operation')} answered OK may have taken effect or not.`
}

const tellsState = ({ does, outcome, output }: Call): boolean =>
  outcome === 'ok' &&
  (does === 'txn' ? Array.isArray(output) && output.some(isReadStep) : !changesBlindly.includes(does))

const changesBlindly: readonly Call['does'][] = ['write', 'append', 'add', 'enqueue']

const isReadStep = (step: Value): boolean => Array.isArray(step) && step[0] !== 'write' && step[0] !== 'append'

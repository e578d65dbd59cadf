import { compileStatechart } from '../../../core/engine/compile-statechart.ts'
import type { Micros, NodeId, NodeKind, Protocol } from '../../../core/engine/protocol.ts'
import type { Pseudocode, PseudocodeHandledEvent } from '../../../core/engine/pseudocode-types.ts'
import type { DispatchedEvent } from '../../../core/engine/simulation-state.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import {
  getPseudocodeLines,
  isPseudocodeLineApplicable,
  isPseudocodeLineDisabled,
  type PseudocodeLine,
} from './parse-pseudocode.ts'

/** The lines of pseudocode that one node ran for one event. */
export interface ExecutedPseudocodeLines {
  readonly step: number
  readonly at: Micros
  readonly node: NodeId
  /** The sender, if the event is a message. */
  readonly from: NodeId | undefined
  /** The lines that ran, and the conditions that were tested and failed, in the order of the text. */
  readonly lines: ReadonlyMap<PseudocodeLine, PseudocodeLineOutcome>
  /** True if only routine lines ran, or none. */
  readonly isRoutine: boolean
}

export interface PseudocodeLineOutcome {
  /** For a line with a condition, `passed` if the condition was true and `failed` if not. Otherwise `ran`. */
  readonly result: 'ran' | 'passed' | 'failed'
  /** The line's values in this step. Nodes appear by their ids. */
  readonly values?: string
}

/** Returns an interpreter for `machine` that appends each guard it tests and each action it runs to `facts`. */
const getFactRecorder = memoizeWeak((machine: NodeKind['machine']) => {
  const facts: string[] = []
  const stepper = compileStatechart(
    machine,
    ({ guard }, isTaken) => guard !== undefined && facts.push(`${isTaken ? 'if' : 'else'}:${guard as string}`),
    (action) => facts.push(`do:${action}`),
  )
  return { facts, stepper }
})

/** Replays a step to list what happened in it, as tags such as `on:requestVote`. This is safe: handlers are pure. */
export function getPseudocodeStepTags(
  { roles }: Protocol,
  { before, after, event, effects }: DispatchedEvent,
): Set<string> {
  const { facts: recorded, stepper } = getFactRecorder((roles[before.role] as NodeKind).machine)
  recorded.length = 0
  stepper.step(before, event)
  const facts = new Set([`on:${event.type}`, `in:${before.leaf.path}`, ...recorded])
  if (after.leaf !== before.leaf) facts.add(`to:${after.leaf.path}`)
  for (const effect of effects) {
    if (effect.type === 'note') facts.add(`note:${effect.params.note}`)
    if (effect.type === 'send') facts.add(`send:${effect.params.message.type}`)
    if (effect.type === 'startTimer') facts.add(`timer:${effect.params.name}`)
    if (effect.type === 'reply') facts.add(`return:${effect.params.outcome}`)
  }
  const previous = before.context as Readonly<Record<string, unknown>>
  for (const [field, value] of Object.entries(after.context as object)) {
    if (value !== previous[field]) facts.add(`set:${field}`)
  }
  return facts
}

export function evaluatePseudocodeStep(
  pseudocode: Pseudocode,
  protocol: Protocol,
  dispatched: DispatchedEvent,
  facts: ReadonlySet<string> = getPseudocodeStepTags(protocol, dispatched),
): ExecutedPseudocodeLines {
  const { step, at, before, after, event, effects } = dispatched
  const has = (fact: string) => (fact.startsWith('!') ? !facts.has(fact.slice(1)) : facts.has(fact))
  const hasAll = (required: readonly string[]) => required.every((fact) => fact === CLIENT || has(fact))
  const input: PseudocodeHandledEvent = {
    node: before.id,
    before: before.context,
    after: after.context,
    event,
    effects,
    has,
  }
  const lines = new Map<PseudocodeLine, PseudocodeLineOutcome>()
  // A line that is switched off does not run, but the lines below it still can.
  const reached = new Set<PseudocodeLine>()
  for (const line of getPseudocodeLines(pseudocode)) {
    const isReached = line.parent ? reached.has(line.parent) : isForRole(line, before.role)
    if (!isReached || !line.alternatives.some(hasAll) || !isPseudocodeLineApplicable(line, event.config)) continue
    if (isPseudocodeLineDisabled(line, event.config)) {
      reached.add(line)
      continue
    }
    const outcome = evaluateLine(pseudocode, line, input)
    if (outcome) lines.set(line, outcome)
    if (outcome && outcome.result !== 'failed') reached.add(line)
  }
  const isRoutine = [...lines].every(([line, { result }]) => line.isRoutine || result === 'failed')
  const { from } = event as { readonly from?: NodeId }
  return { step, at, node: before.id, from, lines, isRoutine }
}

/** Marks a handler that clients run. All other handlers belong to the servers. */
const CLIENT = 'client'

const isForRole = ({ alternatives }: PseudocodeLine, role: string): boolean =>
  role !== 'newcomer' && alternatives.some((all) => all.includes(CLIENT)) === (role === CLIENT)

function evaluateLine(
  { evaluators }: Pseudocode,
  { evaluator }: PseudocodeLine,
  step: PseudocodeHandledEvent,
): PseudocodeLineOutcome | undefined {
  const evaluation = evaluator === undefined || evaluators?.[evaluator]?.(step as never)
  if (typeof evaluation === 'string') return { result: 'ran', values: evaluation }
  if (typeof evaluation === 'object') return { result: evaluation[0] ? 'passed' : 'failed', values: evaluation[1] }
  return evaluation ? { result: 'ran' } : undefined
}

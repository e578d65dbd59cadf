import type { EngineEffect, Invariant, Metric, NodeId, NodeState } from '#engine/simulator/protocol.ts'
import type { InvalidKnobReason } from '#engine/simulator/protocol/settings.ts'
import { getNotesEmittedInStep } from './step-effects.ts'

/** Single-value consensus with crash-stop failures. A node has an `input`, and emits the note `decides` with a `value`. */

/** Splits a text at spaces and commas. A word that is not a whole number becomes NaN. */
export function parseConsensusInputs(text: string): readonly number[] {
  const words = text.split(/[\s,]+/).filter((word) => word !== '')
  return words.map((word) => (/^\d+$/.test(word) ? Number(word) : Number.NaN))
}

/** Checks the text knob `inputs`, which is empty or has one whole number up to `max` per server. */
export function validateConsensusInputs(text: string, servers: number, max: number): InvalidKnobReason | undefined {
  const inputs = parseConsensusInputs(text)
  const isComplete = inputs.length === servers && inputs.every((input) => input <= max)
  if (inputs.length === 0 || isComplete) return undefined

  const range = max === 1 ? '0 or 1' : `a whole number from 0 to ${max}`
  return {
    knob: 'inputs',
    found: JSON.stringify(text),
    expected: `one input per node (${servers} in all), each ${range}`,
  }
}

interface ConsensusDecision {
  readonly node: NodeId
  readonly value: number
  readonly round: number
}

/** Returns the decision made in a step. A Byzantine node's statechart keeps running, but its decision does not count. */
function findDecision(
  { id, byzantine }: NodeState,
  effects: readonly EngineEffect[] = [],
): ConsensusDecision | undefined {
  if (byzantine !== undefined) return undefined

  const [note] = getNotesEmittedInStep<'decides'>({ effects }, 'decides')
  return note && { node: id, value: Number(note['value']), round: Number(note['round']) }
}

const toHalf = ({ node, value }: ConsensusDecision) => ({ node, text: `decided ${value}`, noteValues: { value } })

export const agreementInvariant: Invariant<ConsensusDecision | null> = {
  id: 'agreement',
  title: 'Agreement: no two nodes decide different values',
  start: () => null,
  step(first, { node }, _before, after, _config, effects) {
    const decision = findDecision(after, effects)
    if (!first) return { state: decision ?? null }
    if (!decision || decision.value === first.value) return { state: first }

    const why = `${first.node} decided ${first.value}, but ${node} decides ${decision.value}.`
    return { state: first, violation: { why, nodes: [first.node, node], halves: [first, decision].map(toHalf) } }
  },
}

export const validityInvariant: Invariant<readonly number[], { readonly input: number }> = {
  id: 'validity',
  title: 'Validity: a decided value is the input of some node',
  start: (nodes) => nodes.map(({ context }) => context.input),
  step(inputs, { node }, _before, after, _config, effects) {
    const decision = findDecision(after, effects)
    if (!decision || inputs.includes(decision.value)) return { state: inputs }

    const why = `${node} decides ${decision.value}, which is not the input of any node.`
    const halves = [{ ...toHalf(decision), detail: 'not an input' }]
    return { state: inputs, violation: { why, nodes: [node], halves } }
  },
}

export const terminationInvariant: Invariant<readonly NodeId[]> = {
  id: 'termination',
  title: 'Termination: every correct node decides',
  start: (nodes) => nodes.map(({ id }) => id),
  step(undecided, { node, type }, _before, after, _config, effects) {
    const isDone = type === 'crash' || type === 'byzantine' || findDecision(after, effects)
    return { state: isDone ? undecided.filter((id) => id !== node) : undecided }
  },
  findWaiting(nodes) {
    if (nodes.length === 0) return undefined

    const verb = nodes.length === 1 ? 'has' : 'have'
    const halves = nodes.map((node) => ({ node, text: 'undecided', isWaiting: true }))
    return { why: `${nodes.join(', ')} ${verb} not decided yet.`, nodes, halves }
  },
}

const measureFirstDecision = (id: string, title: string, field: 'value' | 'round'): Metric<number | null> => ({
  id,
  title,
  unit: field === 'round' ? 'rounds' : '',
  start: () => null,
  step: (first, _event, _before, after, _config, effects) => first ?? findDecision(after, effects)?.[field] ?? null,
  value: (first) => first,
})

export const firstDecisionMetrics = [
  measureFirstDecision('decidingRound', 'Rounds until the first decision', 'round'),
  measureFirstDecision('decidedValue', 'First decided value', 'value'),
]

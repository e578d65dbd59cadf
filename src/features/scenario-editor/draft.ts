import { create } from 'zustand'
import type { Protocol } from '../../core/engine/protocol.ts'
import { assertXmlSafeText } from '../../core/engine/xml-safe-text.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { TextProblem } from './text/read.ts'
import { ScenarioError } from '../../core/engine/errors.ts'
import { translate } from '../../lib/i18n.ts'
import { done, refuse } from './state.ts'
import { strings } from './strings.ts'

/** What is being built, always a scenario that can run. */
export interface Draft {
  readonly scenario: Scenario
  readonly protocol: Protocol
  /** As it was typed, mistakes and all; null: nothing is typed that the scenario does not say. */
  readonly text: string | null
  /** Of the text: then the scenario is what it said last without a mistake, or what hands have made since. */
  readonly problem: TextProblem | null
  /** Acts of one kind in a row, such as the steps of a node that is moved by keys, are taken back as one. */
  readonly stroke?: string
}

interface Drafting {
  /** Null until something is begun. */
  readonly present: Draft | null
  /** Newest last. */
  readonly past: readonly Draft[]
  /** What was taken back last is last. */
  readonly future: readonly Draft[]
  /** Other clusters than the present one, latest first. */
  readonly earlier: readonly Draft[]
}

/** More steps back than anybody remembers. */
const PAST_MAX = 200

export const useDraft = create<Drafting>()(() => ({ present: null, past: [], future: [], earlier: [] }))

const { getState, setState } = useDraft

/** Another draft in place of the present one, which can be had back. */
export function begin(next: Draft): void {
  setState(({ present, past }) => {
    const isSameStroke = next.stroke !== undefined && next.stroke === present?.stroke
    const before = present === null || isSameStroke ? past : [...past, present].slice(-PAST_MAX)
    return { present: next, past: before, future: [] }
  })
}

/** Changes the scenario by hand. Throws a `ScenarioError` for what no scenario can have, and has changed nothing then. */
export function edit(how: (scenario: Scenario, protocol: Protocol) => Scenario, stroke?: string): void {
  const { present } = getState()
  if (!present) return
  const { scenario, protocol, text, problem } = present
  const next = how(scenario, protocol)
  if (next === scenario) return
  assertXmlSafeText(next)
  createPlan(next, protocol)
  // A text with a mistake is not lost by what is done elsewhere.
  const kept = problem ? text : null
  begin({ scenario: next, protocol, text: kept, problem, ...(stroke !== undefined && { stroke }) })
}

export function undo(): void {
  setState(({ present, past, future }) => {
    const last = past.at(-1)
    return present && last ? { present: last, past: past.slice(0, -1), future: [...future, present] } : {}
  })
}

export function redo(): void {
  setState(({ present, past, future }) => {
    const next = future.at(-1)
    return present && next ? { present: next, past: [...past, present], future: future.slice(0, -1) } : {}
  })
}

/** What is wrong, in a sentence with its place. Throws whatever is not the scenario's fault. */
export function wordsFor(error: unknown): string {
  if (!(error instanceof ScenarioError)) throw error
  const { path, found, expected } = error
  return strings.wrong({
    place: path || strings.scenario(),
    found: translate(found),
    expected: translate(expected),
  })
}

/**
 * Everything that hands do to the draft goes through here. What no scenario can have is said in words, and nothing has happened.
 * `said`: what was done. Acts with the same `stroke` in a row are taken back as one.
 */
export function change(how: (scenario: Scenario, protocol: Protocol) => Scenario, said = '', stroke?: string): void {
  try {
    edit(how, stroke)
    done(said)
  } catch (error) {
    refuse(wordsFor(error))
  }
}

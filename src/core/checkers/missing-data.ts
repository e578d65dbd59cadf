import { getReadabilityReducer, type ServerData } from '../engine/program-readability.ts'
import type { Checker, CheckInput, Finding } from './checker.ts'

/** The finding of a checker that does not have the data that it needs. `why` says what it found and what it needs. */
export const lackingData = (why: string): Finding => ({ holds: null, lacksData: true, why })

/** Explains why the first unreadable one of `data` cannot be read. Always undefined for a built-in protocol. */
export function whyUnreadable(facts: CheckInput, ...data: readonly ServerData[]): string | undefined {
  const readability = getReadabilityReducer(facts.protocol)
  if (!readability) return undefined
  const seen = facts.recall(readability)
  return data.map((each) => readability.whyUnreadable(seen, each, facts)).find((why) => why !== undefined)
}

/**
 * Explains why a program's reads cannot be checked as reads of a set. As in Maelstrom, `add` is an operation of both sets and
 * counters, and only the responses tell them apart. Always undefined for a built-in protocol.
 */
export function whyNotSet({ protocol, operations }: CheckInput): string | undefined {
  if (!getReadabilityReducer(protocol)) return undefined
  const changes = protocol.operations.filter(({ semantics: does }) => does !== undefined && does !== 'read')
  const isAdd = ({ op }: { readonly op: string }) => op === 'add'
  const usesAdd = changes.every(isAdd) || operations.some(({ op }) => isAdd(op))
  const isCounter =
    usesAdd &&
    changes.some(isAdd) &&
    operations.some(({ op, outcome, value }) => op.op === 'read' && outcome === 'ok' && !Array.isArray(value))
  return isCounter
    ? 'The program serves “add”, and a read did not return a list. This check needs a set that is read as a list. To check a counter, add the optional check counts-add-up.'
    : undefined
}

/** Makes a checker of reads undecided for a program that is a counter. */
export const unlessCounter = (check: Checker): Checker => ({
  ...check,
  judge(facts) {
    const why = whyNotSet(facts)
    return why === undefined ? check.judge(facts) : lackingData(why)
  },
})

interface Inputs {
  /** Without this data, the checker could report a violation that did not happen. */
  readonly toDecide?: readonly ServerData[]
  /** Without this data, the checker could miss a violation. A violation that it does find stands. */
  readonly toHold?: readonly ServerData[]
}

/** The checkers that read the state of servers, by id. All others use only requests, responses and messages. */
const inputs: Readonly<Record<string, Inputs>> = {
  'acked-writes-survive': { toDecide: ['writes'] },
  'seen-writes-survive': { toDecide: ['writes'] },
  'replicas-converge': { toDecide: ['writes'] },
  'no-ghosts': { toHold: ['writes'] },
  'no-duplicate-effects': { toHold: ['writes'] },
  'copies-catch-up': { toDecide: ['writes', 'oneLog'], toHold: ['wholeLog'] },
  'sure-entries-agree': { toDecide: ['writes', 'commits'], toHold: ['wholeLog', 'allCommits'] },
  'somebody-leads': { toDecide: ['roles'] },
  'nobody-leads-alone': { toDecide: ['roles', 'terms'] },
  'one-leader-per-term': { toHold: ['roles', 'terms'] },
  'one-writer-at-once': { toHold: ['roles'] },
}

/** Makes `check` undecided in a run in which it cannot read the data that it needs. */
export function requireData(check: Checker): Checker {
  const input = inputs[check.id]
  if (!input) return check
  const { toDecide = [], toHold = [] } = input
  return {
    ...check,
    judge(facts) {
      const whyUndecided = whyUnreadable(facts, ...toDecide)
      if (whyUndecided !== undefined) return lackingData(whyUndecided)
      const finding = check.judge(facts)
      const why = finding.holds === false ? undefined : whyUnreadable(facts, ...toHold)
      return why === undefined ? finding : lackingData(why)
    },
  }
}

/** Stands in for a default check that runs only if a program calls `holds()`. */
export const needsHoldsCall = (id: string, title: string): Checker => ({
  id,
  title,
  judge: (facts) => lackingData(whyUnreadable(facts, 'writes') ?? ''),
})

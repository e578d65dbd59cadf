/** A counterexample of any search as a written answer: its steps, and the step that matters. */
import { loadProtocolById } from '#content/protocol-registry.ts'
import { createRunPlan, type RunPlan } from '#core/engine/plan.ts'
import { msToMicros, type Protocol } from '#core/engine/protocol.ts'
import { headlessRunBudget } from '#core/engine/run/budget.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { omit } from '#lib/omit.ts'
import type { Counterexample } from '#runtime/explore/report/guarantee-report.ts'
import { omitDisclaimer } from '#view-model/narration/verdict-summary.ts'
import type { Step } from '#view-model/results/why/steps.ts'
import type { Mark } from '#view-model/scene/highlight.ts'
import { humanizeIdsAndTimes, narrateEvent } from '#view-model/scene/text/event-sentences.ts'
import { describeContrast } from './contrast.ts'
import { findDecisiveTurn, type Decisive } from './decisive-turn.ts'
import { loadExcerpts, type Excerpt } from './excerpt.ts'
import { Original } from './original.ts'
import { selectFaults, selectTurns } from './selection.ts'
import { describeTurn } from './sentences.ts'
import { replayTurns, type Replay, type Turn } from './turns.ts'

export type Explainable = Pick<Counterexample, 'scenario' | 'verdict'> &
  Partial<Pick<Counterexample, 'steps' | 'cycleStart'>>

export interface ExplainedStep extends Step {
  /** Only the marked step has a name, and the code that makes the difference. */
  readonly name?: string
  readonly excerpts?: readonly Excerpt[]
}

export interface Explanation {
  readonly steps: readonly ExplainedStep[]
  /** The violation. */
  readonly conclusion: string
  /** Which steps repeat, and whether any are left out. */
  readonly remark: string
}

/** `protocol` is the one that has run the counterexample, with any change. */
export async function explainCounterexample(counterexample: Explainable, protocol: Protocol): Promise<Explanation> {
  const { scenario, verdict, steps: chosen = [], cycleStart = -1 } = counterexample
  const plan = createRunPlan(scenario, protocol, undefined, headlessRunBudget)
  const times = chosen.map(({ atMs }) => msToMicros(atMs))
  const cycleAt = times[cycleStart]
  const replay = replayTurns(plan, cycleAt === undefined ? (verdict.at ?? plan.endsAt) : plan.endsAt)

  const original = await loadOriginal(replay)
  const decisive = original && findDecisiveTurn(replay, original, verdict.check)
  const excerpts = decisive ? await loadExcerpts(decisive.cause.turn, plan) : []

  const turns = selectTurns(replay, { verdict, decisive, chosenTimes: new Set(times) })
  const turnsByTrigger = new Map<TraceEvent, Turn>(turns.map((turn) => [turn.trigger, turn]))
  const events = [...selectFaults(replay), ...turnsByTrigger.keys()].toSorted((a, b) => a.id - b.id)
  const steps = events.map((event) => {
    const turn = turnsByTrigger.get(event)
    return turn ? explainTurn(turn, replay, decisive, excerpts) : toStep(event, narrateEvent(event, replay))
  })

  return {
    steps,
    conclusion: humanizeIdsAndTimes(omitDisclaimer(verdict), plan),
    remark: [describeCycle(steps, cycleAt), describeOmissions(turns, replay)].filter(Boolean).join(' '),
  }
}

/** Returns undefined if the code is unchanged, and every rule is on throughout. */
async function loadOriginal({ plan, turns }: Replay): Promise<Original | undefined> {
  if (plan.scenario.codeChange) return new Original(await loadUnchangedPlan(plan), [])

  const isOff = (rule: string) => turns.some(({ event }) => !event.config.rules[rule])
  const rulesOff = Object.keys(plan.config.rules).filter(isOff)
  return rulesOff.length > 0 ? new Original(plan, rulesOff) : undefined
}

const loadUnchangedPlan = async ({ scenario }: RunPlan): Promise<RunPlan> =>
  createRunPlan(omit(scenario, 'codeChange'), await loadProtocolById(scenario.protocol))

function explainTurn(
  turn: Turn,
  replay: Replay,
  decisive: Decisive | undefined,
  excerpts: readonly Excerpt[],
): ExplainedStep {
  const text = describeTurn(turn, replay)
  const difference = [decisive?.effect, decisive?.cause].find((other) => other?.turn === turn)
  const contrast = difference && describeContrast(difference, replay.plan)
  if (turn !== decisive?.effect.turn) return { ...toStep(turn.trigger, text), contrast }

  const name = decisive.isProven ? 'the step that matters' : 'the first difference'
  return { ...toStep(turn.trigger, text, name), name, contrast, excerpts }
}

function toStep(event: TraceEvent, text: string, label = ''): Step {
  const { id, at, step } = event
  const nodes = event.kind === 'script' ? event.nodes : [event.node]
  const look = label ? 'wrong' : 'notice'
  const marks = nodes.map((node): Mark => ({ is: 'label', look, node, text: label, event: id, since: at }))
  return { at, step, text, marks }
}

function describeCycle(steps: readonly Step[], cycleAt = Infinity): string | undefined {
  const first = steps.findIndex(({ at }) => at >= cycleAt) + 1
  if (first === 0) return undefined

  return first === steps.length ? `Step ${first} repeats forever.` : `Steps ${first} to ${steps.length} repeat forever.`
}

function describeOmissions(told: readonly Turn[], { turns }: Replay): string | undefined {
  const hasOthers = turns.some((turn) => ['deliver', 'timer'].includes(turn.trigger.kind) && !told.includes(turn))
  return hasOthers ? 'This list is incomplete: a listed step may depend on a step that is left out.' : undefined
}

/** Returns the lines that the command prints, and that the page copies. */
export function formatExplanation({ steps, conclusion, remark }: Explanation): readonly string[] {
  const lines = steps.flatMap(({ text, contrast, excerpts }, index) => {
    const number = `${index + 1}. `
    const code = (excerpts ?? []).flatMap(formatExcerpt)
    const details = contrast ? [`${excerpts ? '▶ ' : ''}${contrast}`, ...code] : []
    return [number + text, ...details.map((detail) => ' '.repeat(number.length) + detail)]
  })
  return [remark, ...lines, conclusion].filter(Boolean)
}

const formatExcerpt = ({ title, lines }: Excerpt) => [title, ...lines.map(({ sign, text }) => `${sign} ${text}`)]

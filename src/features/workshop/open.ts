import { inputLimits } from '../../core/engine/input-limits.ts'
import { msToMicros, type Micros, type Protocol } from '../../core/engine/protocol.ts'
import { ScenarioError, formatValue } from '../../core/engine/errors.ts'
import { ProgramError, toProgramFields } from '../../core/engine/user-program.ts'
import { parseScenario } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { omit } from '../../lib/omit.ts'
import { challenges } from '../../content/challenges/registry.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import type { Run } from '../../runtime/run.ts'
import { findChallengeForScenario, buildChallengeScenario } from '../../runtime/challenge-grading/base-scenario.ts'
import { runLongTask } from '../../ui/state/long-task.ts'
import { createRun, runTimeSliced } from '../../ui/state/time-slicing.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { translate } from '../../lib/i18n.ts'
import { createCustomWorkspace } from '../../ui/state/custom-workspace.ts'
import { deskAt, seat } from './editing-context.ts'
import { ask } from './grader-pool.ts'
import { freshKey, latestFirst, sheetAt, useSheets, type StoredProgram } from './program-storage.ts'
import { strings } from './strings.ts'

/** Runs of a program, as pieces of work for the lab. All throw a `ScenarioError` for what cannot be played. */

/** `at`: left out, its `beginningOf`. */
export async function played(scenario: Scenario, at?: Micros, signal?: AbortSignal): Promise<Workspace> {
  const protocol = await loadProtocolFor(scenario)
  refuseUnserved(scenario, protocol)
  const work = await (signal ? quietly(scenario, protocol, signal) : createCustomWorkspace(scenario, protocol))
  work.player.seek(at ?? beginningOf(work.player.run()))
  return work
}

const LEAD_MS = 5

/** Just before anything is said or done. Until then the servers only wait, which would take up to half a minute of watching. */
export function beginningOf({ timeline }: Run): Micros {
  const first = timeline.trace.find(({ kind }) => kind === 'send' || kind === 'script')
  return Math.max(0, (first?.at ?? 0) - msToMicros(LEAD_MS))
}

/** While somebody types: the page shows no waiting for it, and whatever else is being opened goes on. */
async function quietly(scenario: Scenario, protocol: Protocol, signal: AbortSignal): Promise<Workspace> {
  const run = createRun(scenario, protocol)
  await runTimeSliced(() => {
    signal.throwIfAborted()
    return !run.timeline.advanceStep()
  })
  return workOn(scenario, run, 0)
}

export const workOn = (origin: Scenario, run: Run, at: Micros): Workspace => ({
  origin,
  isPreset: false,
  protocol: run.plan.protocol,
  player: createPlayer({ run, at }),
})

/** A rung's servers before anything is asked or broken, as a lecture holds them. */
const isBare = ({ script, workload = [] }: Scenario): boolean => script.length + workload.length === 0

/** What is asked of it, there and in the other runs of its rung. */
function askedIn(scenario: Scenario): readonly string[] {
  const { workload = [], script } = scenario
  const here = [...workload, ...script].flatMap((line) => ('op' in line ? line.op : []))
  const { requests = 'nothing' } = findChallengeForScenario(scenario) ?? {}
  if (requests === 'nothing') return here
  return [...here, requests, ...(requests === 'echo' || requests === 'generate' ? [] : ['read'])]
}

function refuseUnserved(scenario: Scenario, { source }: Protocol): void {
  const op = source && askedIn(scenario).find((each) => source.handlers[`serve ${each}`] === undefined)
  if (!source || op === undefined) return
  throw new ProgramError({ line: source.text.trimEnd().split('\n').length, text: strings.unserved({ op }) })
}

/** What was said or expected of a run is not true of one with another program. */
export const withProgram = (scenario: Scenario, text: string): Scenario => ({
  ...omit(scenario, 'stops', 'beats', 'lesson', 'variants', 'card', 'model'),
  ...toProgramFields(text),
  title: findChallengeForScenario(scenario)?.title ?? scenario.title,
  question: findChallengeForScenario(scenario)?.intro.replaceAll('`', '') ?? strings.question(),
  expect: [],
})

/** The run that is shown, with all that was done to it, under another program and at the same time. */
export async function replayed({ player }: Workspace, text: string, signal: AbortSignal): Promise<Workspace> {
  if (text.length > inputLimits.programChars) {
    const line = text.slice(0, inputLimits.programChars).split('\n').length
    throw new ProgramError({ line, text: strings.tooLong({ most: inputLimits.programChars }) })
  }
  const { plan } = player.run()
  const scenario = withProgram({ ...plan.scenario, script: plan.script }, text)
  const rung = findChallengeForScenario(scenario)
  if (rung && isBare(scenario)) return firstRun(rung, text, signal)
  try {
    const work = await played(scenario, player.getState().at, signal)
    if (player.getState().status === 'playing') work.player.play()
    return work
  } catch (error) {
    // Its script may name a timer or a message that the program no longer has.
    if (!rung || !(error instanceof ScenarioError) || error instanceof ProgramError) throw error
    return firstRun(rung, text, signal)
  }
}

async function firstRun(rung: Challenge, text: string, signal?: AbortSignal): Promise<Workspace> {
  // Where there is no run to be had, the verdict says why.
  const tried = (until: AbortSignal) => ask((judge) => judge.tryRun(rung, text, 1), until).catch(() => undefined)
  const trial = await (signal ? tried(signal) : runLongTask(strings.opening({ title: translate(rung.title) }), tried))
  return played(trial?.scenario ?? buildChallengeScenario(rung, text), undefined, signal)
}

/** With what could be played last: what was typed after it is tried as soon as the workshop shows it. */
export async function openRung(rung: Challenge): Promise<Workspace> {
  const desk = deskAt(rung)
  const work = await firstRun(rung, sheetAt(desk.key)?.played ?? desk.first).catch((error: unknown) => {
    if (!(error instanceof ScenarioError)) throw error
    return firstRun(rung, rung.starter)
  })
  return seat(work, desk)
}

async function openSheet({
  key,
  scenario: kept,
  played: first,
  hasSentWords = false,
}: StoredProgram): Promise<Workspace> {
  const scenario = withProgram(parseScenario(kept), first)
  const rung = findChallengeForScenario(scenario)
  const work = await (rung && isBare(scenario) ? firstRun(rung, first) : played(scenario))
  return seat({ ...work, hasCustomText: hasSentWords }, { key, rung, first })
}

/** On a sheet of its own. */
export const openAnew = async (scenario: Scenario): Promise<Workspace> =>
  seat(await played(scenario), {
    key: freshKey(),
    rung: findChallengeForScenario(scenario),
    first: scenario.program?.text ?? '',
  })

/** Where one has left off: the rung that was written on last, or the next one if that is climbed. */
function leftOff(): Challenge | undefined {
  const [last] = latestFirst(useSheets.getState().all).flatMap(({ key }) => challenges.filter(({ id }) => id === key))
  const rest = challenges.slice((last?.number ?? 1) - 1)
  return rest.find(({ id }) => sheetAt(id)?.solution === undefined) ?? last
}

/** See `openWorkshop`. */
export function openAsked(asked: string): Promise<Workspace> {
  const rung = asked === '' ? leftOff() : challenges.find(({ id, number }) => id === asked || number === Number(asked))
  if (rung) return openRung(rung)
  const sheet = sheetAt(asked)
  if (sheet) return openSheet(sheet)
  throw new ScenarioError('workshop', formatValue(asked), `a rung from 1 to ${challenges.length}`)
}

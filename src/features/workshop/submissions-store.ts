import { create } from 'zustand'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { parseScenario } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { findShareLinks } from '../../runtime/share-link/find-links.ts'
import { openShareLink } from '../../runtime/share-link/share-run.ts'
import { findChallengeForScenario } from '../../runtime/challenge-grading/base-scenario.ts'
import { describeUndecided } from '../../view-model/narration/workshop/describe-undecided.ts'
import { translate } from '../../lib/i18n.ts'
import { ask, heldIn, tallyOf, tryAll } from './grader-pool.ts'
import { strings } from './strings.ts'
import { yieldToBrowser } from '../../ui/state/time-slicing.ts'

/** A program that was handed in for a rung. Nothing but its text is taken from a link: the runs are the rung's own. */
export interface HandIn {
  readonly rung: Challenge
  /** The link, or the file with its name: what comes twice is listed once. */
  readonly key: string
  readonly name: string
  readonly why?: string
  /** Left out until it is judged. */
  readonly result?: string
  readonly held?: number
  /** The first run with a violation, else the first undecided run, else the first of all. */
  readonly run?: Scenario
}

/** As long as the page is there. */
export const useHandIns = create<{ readonly all: readonly HandIn[] }>()(() => ({ all: [] }))

type Program = Pick<HandIn, 'why'> & { readonly text: string; readonly name?: string }

let judging = Promise.resolve()

/** They are judged one after the other. */
function take(handIn: HandIn, read: () => Promise<Program>): void {
  const isIt = ({ rung, key }: HandIn) => rung === handIn.rung && key === handIn.key
  if (useHandIns.getState().all.some(isIt)) return
  useHandIns.setState(({ all }) => ({ all: [...all, handIn] }))
  const learn = (more: Partial<HandIn>) =>
    useHandIns.setState(({ all }) => ({ all: all.map((each) => (isIt(each) ? { ...each, ...more } : each)) }))
  const judge = async () => {
    try {
      const { text, ...said } = await read()
      learn(said)
      learn(await judged(handIn.rung, text))
    } catch (error) {
      learn({ result: translate(error instanceof Error ? error.message : String(error)) })
    }
  }
  judging = judging.then(yieldToBrowser).then(judge)
}

async function judged(rung: Challenge, text: string): Promise<Partial<HandIn>> {
  const trials = await tryAll(rung, text, new AbortController().signal)
  const shown = trials.find((trial) => trial?.violation) ?? trials.find((trial) => !trial?.holds) ?? trials[0]
  const failure = shown?.violation && (await ask((judge) => judge.tell(shown)))
  const undecided = shown?.holds === null ? describeUndecided(trials, await loadProtocolFor(shown.scenario)) : []
  const result = [`${tallyOf(trials)}.`, ...(failure ? [failure.headline] : undecided)].join(' ')
  return { held: heldIn(trials), result, ...(shown && { run: shown.scenario }) }
}

function programIn(scenario: Scenario, rung: Challenge): string {
  if (!scenario.program || findChallengeForScenario(scenario) !== rung)
    throw new Error(strings.elsewhere({ title: scenario.title }))
  return scenario.program.text
}

/** How many links there are in the text, whatever is around them. */
export function takeLinks(rung: Challenge, text: string): number {
  const links = findShareLinks(text)
  for (const { link, label: beside } of links) {
    take({ rung, key: link, name: beside || strings.noName() }, async () => {
      const { scenario, handedIn } = await openShareLink(link, { ids: scenarioIds, loadScenario, loadProtocolFor })
      return { ...handedIn, text: programIn(scenario, rung) }
    })
  }
  return links.length
}

/** A program as text, a run as the page saves it, or any text with links. */
export async function takeFile(rung: Challenge, file: File): Promise<void> {
  const { name } = file
  const content = file.size > inputLimits.workFileBytes ? undefined : await file.text().catch(() => undefined)
  if (content !== undefined && !/\.js(?:on)?$/i.test(name) && takeLinks(rung, content) > 0) return
  take({ rung, key: `${name} ${content}`, name }, async () => {
    const text = content?.startsWith('{') ? programIn(parseScenario(JSON.parse(content)), rung) : content
    if (text === undefined || text.length > inputLimits.programChars) {
      throw new Error(strings.noProgram({ name, most: inputLimits.programChars }))
    }
    return { text }
  })
}

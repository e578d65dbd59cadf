import { loadProtocol, loadProtocolFor } from '../../content/protocol-registry.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { isSameJsonValue } from '../../runtime/share-link/edits.ts'
import { getCustomStops } from '../../runtime/player/stops.ts'
import type { Run } from '../../runtime/run.ts'
import { begin, useDraft, type Draft } from './draft.ts'
import { asOwn, withProtocol, freshScenario } from './edits/fresh.ts'
import { wasRun } from './run-draft.ts'
import { useBuilding } from './state.ts'
import { strings } from './strings.ts'
import { isRecord, ScenarioError } from '../../core/engine/errors.ts'
import { withDeletedServers } from '../../core/engine/deleted-servers.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { parseScenario } from '../../core/engine/parse-scenario.ts'
import { readText } from './text/read.ts'

/** Where what is being built comes from. */

/** What was being built is one step back, and is offered from then on. */
function turnTo(next: Draft): void {
  const { present, earlier } = useDraft.getState()
  const left = present && !isBare(present) ? [present, ...earlier] : earlier
  begin(next)
  useDraft.setState({ earlier: left.filter((draft) => draft !== next) })
  useBuilding.setState({ selected: null })
}

/** What was built on earlier visits is offered too. */
async function remember(): Promise<void> {
  if (useDraft.getState().present) return
  const earlier = await keptDrafts()
  if (!useDraft.getState().present) useDraft.setState({ earlier })
}

/** Goes on with what was not run yet, or with what is on the stage; else begins with a cluster of this protocol. */
export async function open(protocol: Protocol, onStage?: Scenario): Promise<void> {
  await remember()
  const { present, earlier } = useDraft.getState()
  const isOnStage = ({ scenario }: Draft) => isSameJsonValue(scenario, onStage)
  if (!present || (wasRun(present) && !isOnStage(present))) {
    turnTo(earlier.find(isOnStage) ?? fresh(protocol))
  }
}

/** Begins with the scenario of a run. */
export async function beginWith({ plan }: Run, isPreset: boolean): Promise<void> {
  const { scenario, protocol } = plan
  await remember()
  const titles = { chapter: strings.ownChapter(), question: strings.ownQuestion() }
  const stops = getCustomStops(plan)
  const own = { ...asOwn(scenario, titles), ...(stops.length > 0 && { stops }) }
  turnTo(byHand(isPreset ? own : scenario, protocol))
  useBuilding.setState({ tab: 'hand' })
}

export const goOnWith = (draft: Draft): void => turnTo(draft)

/** With the same protocol. */
export function startAnew(): void {
  const { present } = useDraft.getState()
  if (present) turnTo(fresh(present.protocol))
  useBuilding.setState({ said: strings.begunAnew() })
}

/** The same cluster with other software on it. */
export async function chooseProtocol(id: string): Promise<void> {
  const protocol = await loadProtocol(id)
  const { present } = useDraft.getState()
  if (present) begin(byHand(withProtocol(present.scenario, protocol), protocol))
}

/** Drafts stay in this browser, the latest first. Where nothing may be kept they last as long as the page. */

const KEY = 'faultline.draft'
const MOST = 4

/** Keeps every change from now on. Returns how to stop. */
export function keepDrafts(): () => void {
  const write = () => {
    const { present, earlier } = useDraft.getState()
    if (!present || isBare(present)) return
    const drafts = [present, ...earlier.filter((draft) => draft.scenario !== present.scenario)]
    try {
      const kept = drafts.slice(0, MOST).map(({ scenario, text }) => ({ scenario, text }))
      localStorage.setItem(KEY, JSON.stringify(kept))
    } catch {
      // Forbidden or full: the draft is still there while the page is.
    }
  }
  write()
  return useDraft.subscribe(write)
}

/** What was built when the page was last here, as far as it can run. */
async function keptDrafts(): Promise<readonly Draft[]> {
  const drafts = await Promise.all([stored()].flat().map(draftOf))
  return drafts.filter((draft) => draft !== undefined)
}

async function draftOf(kept: unknown): Promise<Draft | undefined> {
  if (!isRecord(kept)) return undefined
  try {
    const given = parseScenario(kept['scenario'])
    const protocol = await loadProtocolFor(given)
    const scenario = withDeletedServers(given, protocol)
    createPlan(scenario, protocol)
    const text = typeof kept['text'] === 'string' ? kept['text'] : null
    const read = text === null ? undefined : await readText(text)
    const problem = read && 'problem' in read ? read.problem : null
    return { scenario, protocol, text, problem }
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    return undefined
  }
}

function stored(): unknown {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? 'null')
  } catch {
    return undefined
  }
}

const byHand = (scenario: Scenario, protocol: Protocol): Draft => ({
  scenario,
  protocol,
  text: null,
  problem: null,
})

export const fresh = (protocol: Protocol): Draft =>
  byHand(
    freshScenario(protocol, {
      title: strings.ownTitle(),
      chapter: strings.ownChapter(),
      question: strings.ownQuestion(),
    }),
    protocol,
  )

/** Nothing has been built in it, so nothing of it would be missed. */
const isBare = ({ scenario, protocol, text }: Draft): boolean =>
  text === null && JSON.stringify(scenario) === JSON.stringify(fresh(protocol).scenario)

import { markSaved } from '../saved-work/unsaved-changes.ts'
import type { WorkspaceOpener, Workspace } from '../../ui/state/workspace.ts'
import { isAbortError } from '../../ui/state/long-task.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { setCollapsibleOpen } from '../../ui/components/Collapsible.tsx'
import { wordsFor, useDraft, type Draft, begin } from './draft.ts'
import { done, refuse, useBuilding } from './state.ts'
import { strings } from './strings.ts'
import { createCustomWorkspace } from '../../ui/state/custom-workspace.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { readText } from './text/read.ts'

const played = new WeakSet<Scenario>()

/** As it is now. */
export const wasRun = ({ scenario }: Draft): boolean => played.has(scenario)

/** The draft as a piece of work of its own, which plays at once. What cannot run is told with its place, and all stays as it is. */
export async function runIt(opener: WorkspaceOpener): Promise<void> {
  await reading
  const { present } = useDraft.getState()
  if (!present) return
  const { problem } = present
  const { tab } = useBuilding.getState()
  if (tab === 'text' && problem) {
    return refuse(strings.wrongText({ line: problem.line, problem: problem.message }))
  }
  let work: Workspace
  try {
    work = await createCustomWorkspace(present.scenario, present.protocol)
  } catch (error) {
    if (!isAbortError(error)) refuse(wordsFor(error))
    return
  }
  // As long as nothing is done to it, the draft has it all.
  markSaved(work)
  work.player.play()
  played.add(present.scenario)
  done()
  useUi.getState().openDrawer(null)
  // Whoever has built a cluster goes on with what happens in it.
  useUi.getState().openTab('script')
  setCollapsibleOpen('stops', true)
  await opener.workspace(() => Promise.resolve(work))
}

/** The draft as text. What is typed is kept as it is; as soon as it is a scenario that can run, that is the draft. */

const STROKE = 'text'
/** A long text takes longer to read than the next key is away. */
const READ_AFTER_MS = 150

/** Settled as soon as it is known of what was typed last whether it can run. */
let reading: Promise<void> = Promise.resolve()

export function type(text: string): Promise<void> {
  const { present } = useDraft.getState()
  if (!present) return reading
  done()
  begin({ ...present, text, stroke: STROKE })
  reading = read(text)
  return reading
}

async function read(text: string): Promise<void> {
  // Undefined: something else has been typed or done meanwhile.
  const present = () => {
    const draft = useDraft.getState().present
    return draft?.text === text ? draft : undefined
  }
  await new Promise((resolve) => {
    setTimeout(resolve, READ_AFTER_MS)
  })
  if (!present()) return
  const found = await readText(text)
  const protocol = 'scenario' in found ? await loadProtocolFor(found.scenario) : undefined
  const now = present()
  if (!now) return
  if ('problem' in found) begin({ ...now, problem: found.problem })
  else if (protocol) begin({ scenario: found.scenario, protocol, text, problem: null, stroke: STROKE })
}

/** Instead of a text with a mistake, what the board shows. */
export function writeAnew(): void {
  const { present } = useDraft.getState()
  if (present) begin({ scenario: present.scenario, protocol: present.protocol, text: null, problem: null })
}

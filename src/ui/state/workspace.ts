import type { Micros, Protocol } from '../../core/engine/protocol.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { RunFingerprint, OpenedRun } from '../../runtime/share-link/share-run.ts'
import type { RunSource } from '../../runtime/player/run-list.ts'
import { createPlayer, type Player } from '../../runtime/player/player.ts'
import { loadDefaultScenario } from '../../content/default-scenario.ts'
import type { Run } from '../../runtime/run.ts'
import type { Notice } from './ui-store.ts'
import { createRun, playThrough } from './time-slicing.ts'
import { type Task } from './long-task.ts'

/** What the page has open: a scenario as the catalog or a link gave it, and the player of its runs. */
export interface Workspace {
  /** Before its variant is applied. */
  readonly origin: Scenario
  readonly isPreset: boolean
  readonly protocol: Protocol
  readonly player: Player
  /** What the link said of itself. */
  readonly shared?: RunFingerprint
  /** The script as the link gave it: what was done in it, its reader did not do. */
  readonly sent?: readonly Intervention[]
  /** What is said in it came by a link, and the library does not say it. */
  readonly hasSentWords?: boolean
  /** Said as soon as the page shows it. */
  readonly notice?: Notice
  /** Where it was kept, if it was opened from there. */
  readonly kept?: Kept
}

/** Its place from moment to moment, what it was saved as, and the name that its file suggests. */
interface Kept {
  readonly slot?: string
  readonly named?: NamedRef
  readonly name?: string
}

/** Work that was saved under a name, as it was saved then. */
export interface NamedRef {
  readonly id: string
  readonly name: string
  /** In ms since 1970. */
  readonly savedAt: number
}

/** What the run that is shown was made of. */
export function sourceOf({ player, origin, isPreset }: Workspace): RunSource {
  const { runs, shown } = player.getState()
  const { source, variant } = runs[shown] ?? {}
  return { ...(source ?? { origin, isPreset }), variant }
}

/** The run that is shown, or another one made of the same, by itself. */
export function aloneAt(at: Micros, work: Workspace, run = work.player.run()): Workspace {
  const { variant, ...source } = sourceOf(work)
  const player = createPlayer({ run, variant, at: Math.min(at, run.plan.endsAt) })
  return { ...source, protocol: run.plan.protocol, player }
}

/** How the page gets other work. */
export interface Opener {
  /** `by Back`: the address is there already. */
  link(text: string, how?: 'by Back'): Promise<void>
  preset(id: string, variant?: string): Promise<void>
  /** Whatever else gives a piece of work: a file, or what this browser keeps. */
  work(load: () => Promise<Workspace>): Promise<void>
  /** Opens files that the user dropped or chose, each kind in its own view. */
  files(files: readonly File[]): Promise<void>
}

// Not needed for the first paint, unless the address holds a link.
const linking = () => import('../../runtime/share-link/share-run.ts')
const catalog = () => import('../../content/scenario-registry.ts')
const roster = () => import('../../content/protocol-registry.ts')

export async function openPreset(id: string, variant?: string): Promise<Workspace> {
  const [{ loadScenario }, { loadProtocolFor: protocolOf }] = await Promise.all([catalog(), roster()])
  const origin = await loadScenario(id)
  return presetOf(origin, await protocolOf(origin), variant)
}

/** What the lab opens on where nothing else is asked for. */
export const openFirst = (): Promise<Workspace> => openingAs('opening')

/** The first ten seconds: a cluster that nobody has broken yet. */
export const openWelcome = (): Promise<Workspace> => openingAs('welcome')

async function openingAs(variant: string): Promise<Workspace> {
  const { scenario, protocol } = await loadDefaultScenario()
  return presetOf(scenario, protocol, variant)
}

function presetOf(origin: Scenario, protocol: Protocol, variant?: string): Workspace {
  const scenario = variant === undefined ? origin : applyVariant(origin, variant)
  const player = createPlayer({ run: createRun(scenario, protocol), variant, at: 0 })
  return { origin, isPreset: true, protocol, player }
}

/** Creates the run of a link and records it to its end. Throws a `LinkError` if the run is invalid or exceeds its budget. */
async function vet(
  { origin, isPreset, scenario, authored: told }: OpenedRun,
  protocol: Protocol,
  task?: Task,
): Promise<Run> {
  const { toLinkError: inWords } = await import('../../runtime/share-link/error.ts')
  // All the checks come with it, and the first paint needs none of them.
  const { assertKnownCheckIds: refuseUnknownNames } = await import('../../runtime/verdicts.ts')
  try {
    if (!isPreset) refuseUnknownNames(origin, protocol)
    const run = createRun(scenario, protocol, told)
    await playThrough(run, task)
    return run
  } catch (error) {
    throw inWords(error)
  }
}

/** Paused at the moment that the link names. Throws a `LinkError` in words, and has changed nothing then. */
export async function openShared(text: string, task?: Task): Promise<Workspace> {
  const [
    { openShareLink: openLink, hasCustomText: bringsWords },
    { scenarioIds, loadScenario },
    { loadProtocolFor: protocolOf },
  ] = await Promise.all([linking(), catalog(), roster()])
  const opened = await openLink(text, { ids: scenarioIds, loadScenario, loadProtocolFor: protocolOf })
  const { origin, isPreset, variant, scenario, moment, shared } = opened
  const protocol = await protocolOf(scenario)
  const run = await vet(opened, protocol, task)
  const at = Math.min(moment?.at ?? 0, run.plan.endsAt)
  const player = createPlayer({ run, variant, at, steps: moment?.steps, isPreparedDemo: true })
  return {
    origin,
    isPreset,
    protocol,
    player,
    sent: run.plan.script,
    hasSentWords: bringsWords(opened),
    ...(shared && { shared }),
  }
}

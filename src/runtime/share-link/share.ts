import { isSameRun } from '../../core/engine/user-edits.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { withDeletedServers } from '../../core/engine/deleted-servers.ts'
import { formatValue } from '../../core/engine/errors.ts'
import { createPlan } from '../../core/engine/plan.ts'
import {
  toStandaloneScenario,
  createStopMatcher,
  applyVariant,
  withoutStops,
  withoutCaptions,
  withoutLesson,
} from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { HandedIn, LinkDocument, LinkMoment } from './document.ts'
import { applyEdits, editsBetween, type Edits } from './edits.ts'
import { inWords, LinkError, reload } from './error.ts'
import { decodeLink, encodeRun } from './link.ts'
import { retell, retoldBetween } from './stop-diff.ts'

/** What a link says of its run, so that whoever opens it can tell whether it is still the same. */
export interface Made {
  readonly protocolVersion: number
  /** The run's four characters. */
  readonly checksum: string
}

/** A run as people share it. */
export interface SharedRun extends Made {
  /** As the catalog or a file has it, before its variant is applied. */
  readonly origin: Scenario
  /** The origin is in the catalog: its id says it all. */
  readonly isPreset: boolean
  readonly variant?: string
  /** As it runs: with its variant and everything that was changed since. */
  readonly scenario: Scenario
  /** What its scenario says of itself was written for another run: whoever opens the link is not told it. */
  readonly hasStaleText?: boolean
  readonly moment?: LinkMoment
}

export interface OpenedRun extends Omit<SharedRun, keyof Made | 'hasStaleText'> {
  /** The run that its words were written for. */
  readonly told: Scenario
  /** Left out where it says nothing: in version 1 of every protocol the characters covered what nodes were inside. */
  readonly shared?: Made
  readonly handedIn?: HandedIn
  /** It is not the scenario's own run any more: what the scenario expects of that does not concern it. */
  readonly isEdited: boolean
}

/** What opening a link needs of the catalog. */
export interface Catalog {
  readonly ids: readonly string[]
  loadScenario(id: string): Promise<Scenario>
  protocolOf(scenario: Scenario): Promise<Protocol>
}

/** A longer link is a nuisance in mails and chats: a file is offered instead. */
export const linkLengthMax = 1800

/** Throws a `LinkError` for a run that is too large for any link. */
export function makeLink(run: SharedRun, protocol: Protocol): string {
  const { origin, isPreset, variant, moment, protocolVersion, checksum, hasStaleText: isUntold = false } = run
  const base = prepare(origin, variant, protocol)
  // With the catalogue's stops as they were, the run that opens knows that they are not its own.
  const hasNone = isPreset && isUntold && !run.scenario.stops?.length
  const edits = editsBetween(base, hasNone ? { ...run.scenario, stops: base.stops ?? [] } : run.scenario)
  const shared = { ...(moment && { moment }), protocolVersion, checksum }
  if (!edits) {
    const scenario = {
      ...toStandaloneScenario({ scenario: run.scenario, hasStaleText: isUntold }, isPreset),
      expect: [],
    }
    return encodeRun({ base: { scenario }, edits: {}, ...shared })
  }
  const { stops, ...others } = edits
  const retold = stops && retoldBetween(base.stops ?? [], stops)
  return encodeRun({
    base: isPreset ? { preset: origin.id } : { scenario: origin },
    ...(variant !== undefined && { variant }),
    ...(retold ? { edits: others, retold } : { edits }),
    ...shared,
  })
}

/**
 * Opens a full address, or the part from `#` on. All or nothing: throws a `LinkError` that says what is wrong. A protocol version or a
 * checksum that is no longer that of the run is no error: whoever opens it says so.
 */
export async function openLink(text: string, catalog: Catalog): Promise<OpenedRun> {
  const document = decodeLink(text)
  const { base, variant, moment, handedIn, protocolVersion, checksum } = document
  const isPreset = 'preset' in base
  if (isPreset && !catalog.ids.some((id) => id.toLowerCase() === base.preset.toLowerCase())) {
    throw new LinkError(
      `The link names a scenario that this program does not have: ${formatValue(base.preset)}.`,
      reload,
    )
  }
  try {
    const given = isPreset ? await catalog.loadScenario(base.preset) : base.scenario
    const protocol = await catalog.protocolOf(given)
    const origin = isPreset ? given : withDeletedServers(given, protocol)
    const whole = prepare(origin, variant, protocol)
    const edits = editsOf(document, whole)
    const { scenario } = createPlan(applyEdits(whole, edits), protocol)
    // Whoever writes stops writes them for the run that the link holds; one that asks nothing has had none written.
    const own = isSameRun(scenario, whole) ? scenario : withoutLesson(scenario)
    const words = edits.stops?.length ? { ...withoutCaptions(own), endMs: whole.endMs } : whole
    const catalogues = isPreset && whole.stops?.filter(createStopMatcher(scenario.stops))
    const isEdited = Object.keys(edits).some((edit) => edit !== 'stops' && edit !== 'title')
    return {
      origin,
      isPreset,
      ...(variant !== undefined && { variant }),
      scenario: edits.stops?.length && !isSameRun(scenario, whole) ? withoutCaptions(scenario) : scenario,
      told: { ...withoutStops(words), ...(catalogues && { stops: catalogues }) },
      ...(moment && { moment }),
      ...(handedIn && { handedIn }),
      isEdited,
      ...(protocolVersion > 1 && { shared: { protocolVersion, checksum } }),
    }
  } catch (error) {
    throw inWords(error)
  }
}

/**
 * Whether a link brings words that are not the library's: a whole scenario, another title or stop, or what is written on what was done,
 * as a key that is a sentence. What was only taken away, done or set otherwise says nothing new.
 */
export function bringsWords({ origin, isPreset, scenario }: OpenedRun): boolean {
  const ours = new Set(textsIn(origin))
  const said = [...textsIn([scenario.title, scenario.stops]), ...textsIn(scenario.script).filter(isPhrase)]
  return !isPreset || said.some((text) => !ours.has(text))
}

/** Whether a scenario's title, and every phrase in it, stand somewhere in what is known. */
export function saysOnly(scenario: Scenario, known: unknown): boolean {
  const ours = new Set(textsIn(known))
  return [scenario.title, ...textsIn(scenario).filter(isPhrase)].every((text) => ours.has(text))
}

const isPhrase = (text: string): boolean => text.length > 12 || /\s/.test(text)

/** When a stop comes is read by nobody, and what messages are called is the protocol's affair. */
function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, part]) => (name === 'when' || name === 'type' ? [] : textsIn(part)))
}

const prepare = (origin: Scenario, variant: string | undefined, protocol: Protocol): Scenario =>
  createPlan(variant === undefined ? origin : applyVariant(origin, variant), protocol).scenario

/** With all of its stops, where the link tells only how they differ. */
const editsOf = ({ edits, retold }: LinkDocument, { stops = [] }: Scenario): Edits =>
  retold ? { ...edits, stops: retell(stops, retold) } : edits

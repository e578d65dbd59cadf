import { algorithmCatalog } from '#content/algorithms.ts'
import { loadPseudocode, loadStateTables } from '#content/protocol-displays.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { loadAlgorithmSandbox } from '#content/sandbox-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import { findDisclaimer } from '#core/checkers/applicability/disclaimers.ts'
import type { Notation } from '#core/engine/protocol/notation.ts'
import type { MessageComplexity, StateTableInput } from '#core/engine/protocol/state-tables.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { capitalize, joinWithAnd } from '#lib/format-text.ts'
import { groupBy } from '#lib/lists.ts'
import { Run } from '#runtime/run.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'

/** States in Markdown what the protocols declare for the settings of their sandboxes. */

/** Writes formulas as TeX, and leaves out what is true only of the sandbox's cluster. */
const generalNotation: Notation = {
  formula: (formula) => `$${formula}$`.replace('$≤ ', () => 'at most $'),
  here: (_text, general = '') => general,
}

/**
 * The checks that every store has, and that are worth a line in the notes. Their result often depends on a choice of
 * the sandbox and not of the algorithm, so the notes mention one only if it tells two sandboxes apart.
 */
const STORE_CHECKS = new Set(['acked-writes-survive', 'replicas-converge', 'linearizable'])

/** Checks of an implementation, which a student would mistake for a part of the textbook's specification. */
const IMPLEMENTATION_CHECKS = new Set(['queues-empty', 'siblings-are-concurrent', 'one-database'])

export interface SandboxDeclarations {
  readonly slug: string
  readonly name: string
  readonly model: Readonly<Record<'timing' | 'links' | 'failures', string>> | undefined
  /** The message types in `byType` have their display names. */
  readonly cost: MessageComplexity | undefined
  readonly run: Run
}

/** Throws a `ScenarioError` if there is no such sandbox. `cluster` replaces the default one. */
export async function loadDeclarations(slug: string, cluster?: Scenario): Promise<SandboxDeclarations> {
  await loadAlgorithmSandbox(slug)
  const scenario = cluster ?? (await loadScenario(slug))
  const protocol = await loadProtocolFor(scenario)
  const run = Run.create(scenario, protocol)
  run.timeline.advanceTo(0)
  const { nodes, config, at } = run.timeline.worldAt(run.timeline.momentAt(0))
  const servers = nodes.flatMap(({ state, client }) => (client ? [] : state))
  const input: StateTableInput = { servers, nodes, config, at, selected: undefined }
  const cost = (await loadStateTables(protocol.id))?.messageCost?.(input as never, generalNotation)
  const byType = Object.entries(cost?.byType ?? {}).map(([id, count]) => [getIdLabel(protocol, 'messages', id), count])
  const { name = slug } = algorithmCatalog.find((algorithm) => algorithm.slug === slug) ?? {}
  return {
    slug,
    // A colon follows the name in the notes.
    name: name.replace(/: (.*)/, ' ($1)'),
    model: (await loadPseudocode(protocol.id))?.model(config as never, generalNotation),
    cost: cost && { ...cost, byType: Object.fromEntries(byType) as Record<string, string> },
    run,
  }
}

const groupByText = <T>(items: readonly T[], getText: (item: T) => string) => [...groupBy(items, getText)]

const listNames = (items: readonly { name: string }[]) => joinWithAnd(items.map(({ name }) => name))

/** Returns a list of the timing, the links and the failures. It names sandboxes only where they differ. */
export const describeModels = (sandboxes: readonly SandboxDeclarations[]): string =>
  (['timing', 'links', 'failures'] as const)
    .map((aspect) => {
      const clauses = sandboxes.map(({ name, model }) => ({ name, clauses: model?.[aspect].split('; ') ?? [] }))
      return `- **${capitalize(aspect)}:** ${mergeClauses(clauses)}`
    })
    .join('\n')

/** A group of this many sandboxes is called “The others”, if it is the largest. */
const MIN_OTHERS = 3

function mergeClauses(sandboxes: readonly { name: string; clauses: readonly string[] }[]): string {
  const first = sandboxes[0]?.clauses ?? []
  const shared = first.filter((clause) => sandboxes.every(({ clauses }) => clauses.includes(clause)))
  const groups = groupByText(sandboxes, ({ clauses }) => clauses.filter((one) => !shared.includes(one)).join('; '))
  const own = groups
    .toSorted(([, a], [, b]) => a.length - b.length)
    .flatMap(([text, group], i) => {
      const isRest = i === groups.length - 1 && group.length >= MIN_OTHERS && groups.every(([other]) => other)
      return text ? `_${isRest ? 'The others' : listNames(group)}:_ ${text}.` : []
    })
  if (shared.length === 0) return own.join(' ')
  const isSharedFirst = shared[0] === first[0]
  const sentence = isSharedFirst ? `${capitalize(shared.join('; '))}.` : `_All:_ ${shared.join('; ')}.`
  return (isSharedFirst ? [sentence, ...own] : [...own, sentence]).join(' ')
}

/** One sandbox's check. */
interface Property {
  readonly name: string
  readonly title: string
  /** Why the sandbox does not guarantee it, such as `without deadlock handling`. */
  readonly disclaimer: string | undefined
  /** False for a check of every store, and for an invariant with nothing to check, which belongs to another setting. */
  readonly isCharacteristic: boolean
}

function listProperties({ name, run }: SandboxDeclarations): Property[] {
  const { timeline, plan } = run
  timeline.advanceTo(plan.endsAt)
  const input = run.checkInputAt(timeline.frontier)
  return verdictsAt(run, timeline.frontier).flatMap(({ check, title, isVacuous }) => {
    const isOwn = plan.protocol.invariants.some(({ id }) => id === check)
    if (isOwn ? IMPLEMENTATION_CHECKS.has(check) : !STORE_CHECKS.has(check)) return []
    const disclaimer = findDisclaimer(check, input)
    return { name, title, disclaimer, isCharacteristic: isOwn && (!isVacuous || disclaimer !== undefined) }
  })
}

/** Says which of `count` sandboxes guarantee a property, given the check of each one that has it. */
function describeScope(checks: readonly Property[], count: number): string {
  const holders = checks.filter(({ disclaimer }) => disclaimer === undefined)
  const exception = checks.find(({ disclaimer }) => disclaimer !== undefined)
  if (holders.length === count) return 'Guaranteed'
  // A reason that only names the sandbox's setting tells a reader of the notes nothing.
  const isTelling = checks.every(({ disclaimer = exception?.disclaimer }) => disclaimer === exception?.disclaimer)
  const reason = isTelling && !exception?.disclaimer?.includes('set to “') ? ` ${exception?.disclaimer}` : ''
  if (holders.length === 0) return `Not guaranteed${reason}`
  if (!exception || holders.length < count - 1) return `Guaranteed by ${listNames(holders)}`
  const isNamed = reason.includes(exception.name.toLowerCase())
  return `Guaranteed, except${isNamed ? '' : ` by ${exception.name}`}${reason}`
}

/** Returns each property once, under a heading that says which sandboxes guarantee it. */
export function describeGuarantees(
  sandboxes: readonly SandboxDeclarations[],
): { readonly heading: string; readonly holds: boolean; readonly list: string }[] {
  const properties = groupByText(sandboxes.flatMap(listProperties), ({ title }) => title).flatMap(([title, checks]) => {
    const holders = checks.filter(({ disclaimer }) => disclaimer === undefined).length
    const isShown = checks.some(({ isCharacteristic }) => isCharacteristic) || (holders > 0 && holders < checks.length)
    return isShown ? { title, holders, heading: describeScope(checks, sandboxes.length) } : []
  })
  const sorted = properties.toSorted((a, b) => b.holders - a.holders)
  return groupByText(sorted, ({ heading }) => heading).map(([heading, group]) => ({
    heading,
    holds: group.some(({ holders }) => holders > 0),
    list: group.map(({ title }) => `- ${title.replace(/^[^:]+:/, '**$&**')}.`).join('\n'),
  }))
}

/** Throws if the sandbox's protocol declares no message counts. */
export function getCost({ name, cost }: SandboxDeclarations): MessageComplexity {
  if (!cost) throw new Error(`${name} declares no message counts. Add a “messageCost” to its protocol.`)
  return cost
}

/** Returns a list of the message counts. Conditions that all sandboxes share follow the list. */
export function describeCosts(sandboxes: readonly SandboxDeclarations[]): string {
  const footnotes = new Set(sandboxes.map((sandbox) => getCost(sandbox).footnote ?? ''))
  const shared = sandboxes.length > 1 && footnotes.size === 1 ? [...footnotes].join('') : undefined
  const items = groupByText(sandboxes, (sandbox) => {
    const { per, byType, total, footnote = '' } = getCost(sandbox)
    const types = groupByText(Object.keys(byType), (type) => byType[type] ?? '').map(
      ([count, names]) => `${count} ${names.length > 1 ? 'each of ' : ''}${joinWithAnd(names)}`,
    )
    const parts =
      Object.values(byType).some((count) => count !== total) && Object.keys(byType).length > 1
        ? `: ${types.join('; ')}`
        : ''
    return `${capitalize(total)} ${total === '1' ? 'message' : 'messages'} ${per}${parts}. ${shared === undefined ? footnote : ''}`
  }).map(([text, group]) => `- **${listNames(group)}:** ${text}`)
  return `${items.join('\n')}\n\n${shared ?? ''}`
}

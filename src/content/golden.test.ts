import { groupBy } from '../lib/lists.ts'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { loadScenario, scenarioIds } from './scenario-registry.ts'
import { loadProtocol } from './protocol-registry.ts'
import { microsToMs } from '../core/engine/protocol.ts'
import type { Plan } from '../core/engine/plan.ts'
import { hashId } from '../core/engine/random.ts'
import { applyVariant } from '../core/engine/parse-scenario.ts'
import type { TraceEvent } from '../core/engine/trace.ts'
import { Run } from '../runtime/run.ts'
import { measuresAt, verdictsAt } from '../runtime/verdicts.ts'

/**
 * What each scenario tells and how it ends, as text: who changes a protocol or the engine sees here what that changes. It is
 * accepted by `UPDATE_GOLDEN=1 npx vitest run src/content/golden.test.ts`.
 */

const folder = new URL('./scenarios/golden/', import.meta.url)

const runs = await Promise.all(
  scenarioIds.map(async (id) => {
    const scenario = await loadScenario(id)
    const protocol = await loadProtocol(scenario.protocol)
    return [
      [`${id}.broken`, scenario, protocol] as const,
      ...(scenario.variants ?? []).map(
        (variant) => [`${id}.${variant.id}`, applyVariant(scenario, variant.id), protocol] as const,
      ),
    ]
  }),
)

describe.each(runs.flat())('%s', (name, scenario, protocol) => {
  it('goes as it went', () => {
    const text = transcript(Run.create(scenario, protocol))
    const file = new URL(`${name.toLowerCase()}.txt`, folder)
    if (process.env['UPDATE_GOLDEN']) {
      mkdirSync(folder, { recursive: true })
      writeFileSync(file, text)
    }
    expect(text).toBe(existsSync(file) ? readFileSync(file, 'utf8') : '')
  })
})

/** Of one kind of sentence, so many are told one by one until the script does something; then the last, and how many came between. */
const ONE_BY_ONE = 5

/** What the script does and what servers have to tell, then what is to be said of the whole run. */
function transcript(run: Run): string {
  const { timeline, plan } = run
  timeline.advanceTo(plan.endsAt)
  const { frontier, trace } = timeline
  const verdicts = verdictsAt(run, frontier).map(
    ({ check, holds, why }) => [check, `${holds === null ? '?' : holds ? '✓' : '✗'} ${why}`] as const,
  )
  return [
    `${plan.scenario.title} · seed ${plan.seed} · ${trace.length} events · ${timeline.checksum()}`,
    '',
    ...story(run),
    '',
    ...alike(verdicts),
    '',
    ...alike(Object.entries(measuresAt(run, frontier))),
    '',
  ].join('\n')
}

/** What is the same of several is said once; but two measures may be equal by chance. */
const alike = (said: readonly (readonly [name: string, what: string | number | null])[]): readonly string[] =>
  Array.from(
    groupBy(said, ([name, what]) => (typeof what === 'number' && what !== 0 ? name : what)),
    ([, those]) => `${those.map(([name]) => name).join(', ')}: ${those[0]?.[1]}`,
  )

function story({ plan, timeline: { trace } }: Run): readonly string[] {
  const clients = new Set(plan.nodes.filter(({ client }) => client).map(({ id }) => id))
  let acts = 0
  const lines = trace.flatMap((event) => {
    const what = told(event, plan, clients)
    if (what === undefined) return []
    const kind = event.kind === 'note' ? `${event.note} after ${acts}` : `${++acts}`
    return [{ kind, at: String(microsToMs(event.at)).padStart(9), what }]
  })
  const retold = new Map<unknown, string | undefined>()
  for (const those of groupBy(lines, ({ kind }) => kind).values()) {
    const between = those.slice(ONE_BY_ONE, -1)
    if (between.length === 0) continue
    for (const line of between) retold.set(line, undefined)
    // Whatever changes in what is left out changes its sum.
    const sum = (hashId(between.map(({ at, what }) => at + what).join()) >>> 0).toString(36)
    const last = those.at(-1)
    retold.set(last, `${last?.at}  [${between.length} more like it: ${sum}] ${last?.what}`)
  }
  return lines.flatMap((line) => (retold.has(line) ? (retold.get(line) ?? []) : `${line.at}  ${line.what}`))
}

function told(event: TraceEvent, plan: Plan, clients: ReadonlySet<string>): string | undefined {
  if (event.kind === 'script') {
    const { atMs: _, do: act, ...fields } = plan.script[event.line] ?? { atMs: 0, do: '?' }
    const reason = event.applied ? '' : `, which did not apply: ${event.reason}`
    return `* ${act} ${JSON.stringify(fields)}${reason}`
  }
  if (event.kind !== 'note' || event.tier === 'routine' || clients.has(event.node)) return undefined
  const words = plan.protocol.noteTemplates[event.note] ?? event.note
  return words.replaceAll(/\{(\w+)\}/g, (_, name: string) => String({ node: event.node, ...event.values }[name]))
}

import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from './scenario-registry.ts'
import { countChanges, startsFault } from '../core/checkers/learner-changes.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import { applyVariant } from '../core/engine/parse-scenario.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { clusterScenario } from './protocols/testing/scenario-builders.ts'
import { loadProtocol, protocolOf, protocolIds } from './protocol-registry.ts'
import { makeLink, openLink } from '../runtime/share-link/share.ts'
import { Run } from '../runtime/run.ts'
import { search, type Found, type Progress, type SearchRequest } from '../runtime/fault-search/search.ts'
import { withoutRule } from '../runtime/fault-search/suspect.ts'
import { findSimplestSolution } from '../runtime/fault-search/goal-solver.ts'
import { finish, verdictsAt } from '../runtime/verdicts.ts'
import { accountOf } from '../view-model/narration/search/found.ts'

/**
 * The search, against every rule and every goal. `npm test` replays what `docs/safety-rules.md` has on record. `SEARCH=all` searches anew, as the soak
 * does; with `UPDATE_GOLDEN=1` it writes that file, and `-t <protocol>` keeps it to one protocol.
 */

const isAll = process.env['SEARCH'] === 'all'
const file = new URL('../../docs/safety-rules.md', import.meta.url)
const catalog = { ids: scenarioIds, loadScenario, protocolOf }
const library = await Promise.all(scenarioIds.map((id) => loadScenario(id)))
const protocols = await Promise.all(protocolIds.map((id) => loadProtocol(id)))
const rules = protocols.flatMap((protocol) => protocol.rules.map(({ id }) => [protocol.id, id, protocol] as const))

const rowsIn = (text: string) => text.split('\n').filter((line) => line.includes('[open]'))
const isRowOf = (id: string, rule: string) => (row: string) => new RegExp(`^\\| ${id} +\\| ${rule} +\\|`).test(row)

/** As the page judges it. */
function brokenAtEnd(scenario: Scenario, protocol: Protocol): readonly string[] {
  const run = Run.create(scenario, protocol)
  run.timeline.advanceTo(run.plan.endsAt)
  return verdictsAt(run, run.timeline.momentAt(run.plan.endsAt)).flatMap(({ check, holds }) =>
    holds === false ? [check] : [],
  )
}

const cpuSeconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6

interface Timed {
  readonly found: Found
  readonly runs: number
  /** Of one core, until it began to shrink; and from then on. */
  readonly seconds: number
  readonly shrinkSeconds: number
}

class TimeIsUp extends Error {}

/** As a page on 2 cores does it: two seeds side by side, and the first counts. */
function race(
  quest: SearchRequest,
  protocol: Protocol,
  shelf: readonly Scenario[],
  secondsMost: number,
): Timed | undefined {
  let best: Timed | undefined
  for (const seed of [0, 1]) {
    const begun = cpuSeconds()
    let [seconds, runs] = [0, 0]
    const onProgress = (now: Progress) => {
      if (now.stage === 'shrinking') return
      ;[seconds, runs] = [cpuSeconds() - begun, now.runs]
      if (seconds > (best?.seconds ?? secondsMost)) throw new TimeIsUp()
    }
    try {
      const { found } = search(quest, protocol, { library: shelf, seed, onProgress })
      if (found) best = { found, runs: runs + 1, seconds, shrinkSeconds: cpuSeconds() - begun - seconds }
    } catch (error) {
      if (!(error instanceof TimeIsUp)) throw error
    }
  }
  return best
}

function record(
  rule: string,
  quest: SearchRequest,
  protocol: Protocol,
  { found, runs, seconds, shrinkSeconds }: Timed,
): void {
  const { scenario } = accountOf(found, quest, protocol)
  const { checksum } = finish(scenario, protocol)
  const link = makeLink(
    { origin: scenario, scenario, isPreset: false, protocolVersion: protocol.version, checksum },
    protocol,
  )
  const also = (scenario.rulesOff ?? []).filter((id) => id !== rule).join(', ')
  const { faults } = countChanges(scenario, { ...scenario, script: [] })
  const cells = [
    protocol.id,
    rule,
    found.check,
    faults,
    also,
    runs,
    seconds.toFixed(1),
    shrinkSeconds.toFixed(1),
    `[open](http://localhost:4173/${link})`,
  ]
  const text = readFileSync(file, 'utf8')
  const rows = [...rowsIn(text).filter((row) => !isRowOf(protocol.id, rule)(row)), `| ${cells.join(' | ')} |`]
  const head = text.split('\n').filter((line) => !line.includes('[open]'))
  writeFileSync(file, `${[head.join('\n').trimEnd(), ...rows.toSorted()].join('\n')}\n`)
}

describe.runIf(isAll)('searched anew', { timeout: 3_600_000 }, () => {
  test.each(rules)('%s: a plain start breaks without %s', (_id, rule, protocol) => {
    const quest = { scenario: clusterScenario(protocol), suspect: withoutRule(rule) }
    const timed = race(quest, protocol, library, 60)
    expect(timed).toBeDefined()
    if (timed && process.env['UPDATE_GOLDEN']) record(rule, quest, protocol, timed)
  })

  test('nearly all scenarios that are told with a rule off break again without their faults, and without the library', async () => {
    const told = library.filter(
      ({ rulesOff = [], expect: expected }) =>
        rulesOff.length > 0 && expected.some((each) => 'check' in each && !each.holds),
    )
    const missed: string[] = []
    for (const scenario of told) {
      const calm = { ...scenario, script: scenario.script.filter((line) => !startsFault(line)) }
      const quest = { scenario: calm, suspect: withoutRule(scenario.rulesOff?.[0] ?? '') }
      const timed = race(quest, await loadProtocol(scenario.protocol), [], 5)
      console.log(scenario.id, timed ? `${timed.found.check} after ${timed.seconds.toFixed(1)} s` : 'not within 5 s')
      if (!timed) missed.push(scenario.id)
    }
    expect(missed.length, missed.join()).toBeLessThanOrEqual(2)
  })

  test.each(library.filter(({ lesson }) => lesson?.reached))(
    '$id: no way to its goal has fewer faults than its solution',
    async (told) => {
      const { reached: goal = { expect: [] }, solution = [] } = told.lesson ?? {}
      const par = countChanges({ ...told, script: solution }, told).faults
      if (par === 0) return
      const seed = Number(process.env['FIRST_SEED'] ?? 0)
      const { found: way } = findSimplestSolution(
        { told, goal: { ...goal, faultsMax: par - 1 } },
        await loadProtocol(told.protocol),
        { seconds: 3, seed },
      )
      expect(way?.script, 'make it the solution, or let the goal ask for what it says').toBeUndefined()
    },
  )
})

test.each(rules)('%s: the story on record breaks without %s, and not with it', async (id, rule, protocol) => {
  const [, link = ''] = /(#[\w-]+)\)/.exec(rowsIn(readFileSync(file, 'utf8')).find(isRowOf(id, rule)) ?? '') ?? []
  expect(link, `SEARCH=all UPDATE_GOLDEN=1 npx vitest run src/content/search.test.ts -t '${id}:'`).not.toBe('')
  const { origin } = await openLink(link, catalog)
  const [check] = origin.expect.flatMap((each) => ('check' in each ? [each.check] : []))
  const fixed = applyVariant(origin, 'fixed')
  expect(origin.rulesOff?.filter((each) => !fixed.rulesOff?.includes(each))).toEqual([rule])
  expect(brokenAtEnd(origin, protocol)).toContain(check)
  expect(brokenAtEnd(fixed, protocol)).not.toContain(check)
})

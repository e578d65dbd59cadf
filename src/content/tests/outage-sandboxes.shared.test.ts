// @module-tag slow
import { describe, expect, test } from 'vitest'
import { isSelected } from '#testing/selection.ts'
import { scenarioCards } from '#content/scenario-cards.ts'
import { getScenarioName, getScenarioProtocolId, loadScenario } from '#content/scenario-registry.ts'
import { msToMicros, type NodeId } from '#core/engine/protocol.ts'
import { isFault } from '#core/engine/faults/interventions.ts'
import type { UntimedIntervention } from '#runtime/player/player.ts'
import { createRequestEntries } from '#runtime/tasks/steps.ts'
import { getTrafficLog } from '#runtime/traffic/log.ts'
import { getStageCaption } from '#view-model/narration/caption.ts'
import { SandboxUser } from '#view-model/results/testing/sandbox-faults.ts'

/** In the sandbox that an outage opens, a user causes its failure with a few actions, and the page names it. */

const MAX_ACTIONS = 6
/** Choosing from a menu, or picking a tool and then its target, takes two actions. */
const MENU_ACTIONS = 2

// Durations in seconds of playback.
const OPENING_SECONDS = [20, 26.3]
const REACTION_SECONDS = 2

interface Step {
  /** The number of clicks and strokes. */
  readonly actions: number
  readonly perform: (user: SandboxUser) => unknown
}

const wait = (seconds: number): Step => ({ actions: 0, perform: (user) => user.wait(seconds) })
const inject = (fault: UntimedIntervention, actions = MENU_ACTIONS): Step => ({
  actions,
  perform: (user) => user.act(fault),
})
const cutOff = (...side: NodeId[]): Step => ({ actions: MENU_ACTIONS, perform: (user) => user.cutOff(side) })
const heal = inject({ do: 'heal' }, 1)

const kill = (node: NodeId) => inject({ do: 'crash', node })

/** The third action confirms the offset that the tool offers. */
const skew = (node: NodeId): Step => ({ actions: MENU_ACTIONS + 1, perform: (user) => user.skew(node) })

const click = (label: string): Step => ({
  actions: 1,
  perform({ player, sandbox }) {
    const request = sandbox.requests.find((candidate) => candidate.label === label)!
    const log = getTrafficLog(player)
    log.count += 1
    player.intervene(...createRequestEntries(request, log.count, player.world()))
  },
})

/** Writes at the start of a shipping interval, so that the backups lag for about three seconds. */
const writeAfterBatch: Step = {
  actions: 1,
  perform(user) {
    const intervalUs = msToMicros(Number(user.player.world().config['shipEveryMs']))
    const remainingUs = intervalUs - (user.player.getState().at % intervalUs)
    click('Write').perform(user.wait(remainingUs / user.toMicros(1)))
  },
}

interface Case {
  readonly scenario: string
  readonly steps: readonly Step[]
  readonly says: RegExp
}

const cases: readonly Case[] = [
  {
    scenario: 'asynchronous-replication',
    steps: [writeAfterBatch, kill('n1'), wait(10), inject({ do: 'restart', node: 'n1' })],
    says: /^Lost write: Ana’s x = 1 .* S1 replied without waiting for a backup/m,
  },
  {
    scenario: 'write-concern',
    steps: [cutOff('n1', 'c1'), wait(10), heal],
    says: /^Lost write: .* has now rolled back its log/m,
  },
  {
    scenario: 'cascading-failover',
    // The third action confirms the form's default delay.
    steps: [inject({ do: 'slow', node: 'n1', delayMs: 50 }, MENU_ACTIONS + 1)],
    says: /There was a failover to S\d, but S1 is slow, not dead/,
  },
  {
    scenario: 'failover-to-a-stale-replica',
    steps: [cutOff('n3'), wait(10), heal],
    says: /^Lost write: .* to match the new primary, S3/m,
  },
  {
    scenario: 'cross-region-failover',
    steps: [cutOff('n1', 'c1')],
    says: /^Split brain: .* S1 acknowledged Ana’s x = 1, and S\d acknowledged Ben’s x = 2/m,
  },
  {
    scenario: 'gray-failure',
    steps: ['n2', 'n3', 'c1'].map((from) => inject({ do: 'cut', from, to: 'n1', oneWay: true })),
    says: /^Blocked: .* only the primary, S1, accepts requests/m,
  },
  {
    scenario: 'partition-detection',
    // S2 has a replica of every shard, and so do S1 and S3 together.
    steps: [cutOff('n2')],
    says: /^Split brain: there are two clusters, .*one with S1 and S3/m,
  },
  {
    scenario: 'concurrent-updates-without-a-leader',
    steps: [click('Add concurrently'), wait(10)],
    says: /got an OK for “add .* to list”, but the write is lost/,
  },
  {
    scenario: 'in-sync-replicas',
    steps: [
      cutOff('n2', 'n3'),
      wait(8),
      inject({ do: 'partition', sides: [['n1', 'c1'], ['ctl'], ['n2', 'n3']] }),
      wait(8),
      heal,
    ],
    says: /^Lost write: .* unclean election/m,
  },
  {
    scenario: 'failover-by-monitors',
    steps: [cutOff('n1', 'm1', 'c1'), wait(10), heal],
    says: /^Lost write: .* After a monitor demoted it/m,
  },
  {
    scenario: 'replication-without-persistence',
    steps: [kill('n1'), inject({ do: 'restart', node: 'n1' })],
    says: /^Lost write: .* S1 restarted as an empty primary/m,
  },
  { scenario: 'leader-lease-and-store-outage', steps: [kill('dcs')], says: /^Blocked: .*lease/m },
  { scenario: 'arbiter-and-majority-writes', steps: [kill('n2')], says: /^Blocked: .*arbiter/m },
  { scenario: 'quorums-with-timestamps', steps: [skew('c1')], says: /^Lost write: .* Ana’s clock was ahead/m },
  { scenario: 'leases-and-clock-jumps', steps: [skew('n1')], says: /^Split brain: .* wall clock jumped forward/m },
  {
    scenario: 'raft-deferred-fsync',
    steps: [cutOff('n3'), wait(3), kill('n1'), kill('n2')],
    says: /^Lost write: .* without fsync/m,
  },
  {
    scenario: 'retries-under-load',
    steps: [cutOff('c1', 'n1'), wait(4), heal],
    says: /^Blocked: a retry storm goes on after the repair/m,
  },
]

/** Returns the results of the user's last fault, one on each line, or the caption if there is no fault. */
function readPage(user: SandboxUser): string {
  const run = user.player.run()
  if (run.plan.script.some(isFault)) return user.answer.results.map(({ text }) => text).join('\n')
  return getStageCaption(run, user.player.getState().moment).text
}

test('every outage has a case', () => {
  const outages = [...scenarioCards.values()].flatMap(({ id, outage }) => (outage ? getScenarioName(id) : []))
  expect(cases.map(({ scenario }) => scenario).toSorted()).toEqual(outages.toSorted())
})

const selectedCases = cases.filter(({ scenario }) => isSelected(getScenarioProtocolId(scenario)))

describe.each(selectedCases)('$scenario', ({ scenario, steps, says }) => {
  test('takes at most six actions', () => {
    expect(steps.reduce((sum, { actions }) => sum + actions, 0)).toBeLessThanOrEqual(MAX_ACTIONS)
  })

  test.each(OPENING_SECONDS)('is named by the page if the user starts after %f s', async (seconds) => {
    const { outage } = await loadScenario(`scenarios/${scenario}`)
    const { sandbox, knobs, rulesOff = [] } = outage!.byHand!
    const user = await SandboxUser.open(sandbox, knobs, [...rulesOff])
    user.wait(seconds)
    for (const step of steps) step.perform(user.wait(REACTION_SECONDS))

    expect(readPage(user)).toMatch(says)
  })
})

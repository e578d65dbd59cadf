import { describe, expect, test } from 'vitest'
import type { RunMoment } from '../../../core/engine/timeline.ts'
import { interventionKinds, isFaultKind, type Intervention } from '../../../core/engine/interventions.ts'
import type { World } from '../../../core/engine/world-snapshot-types.ts'
import { protocol as primaryBackup } from '../../../content/protocols/primary-backup/protocol.ts'
import { protocol as lockService } from '../../../content/protocols/lock-service/protocol.ts'
import { protocol as raft } from '../../../content/protocols/raft/protocol.ts'
import { Run } from '../../../runtime/run.ts'
import { scenario as e11 } from '../../../content/scenarios/e11-locks-and-fencing-tokens.ts'
import { scenario as e3 } from '../../../content/scenarios/e3-write-concern.ts'
import { scenario as f3 } from '../../../content/scenarios/f3-raft-commit-rule.ts'
import { getMenuActions } from './get-menu-actions.ts'
import type { StageClickTarget } from '../../state/stage-target.ts'
import { buildInterventionFromForm, type InterventionMenuAction } from './actions/menu-action.ts'
import { buildLinkCutOrHeal } from './intervention-builders.ts'

const runs = [Run.create(e3, primaryBackup), Run.create(f3, raft)]

function stateAt(run: Run, atMs: number): { readonly moment: RunMoment; readonly world: World } {
  run.timeline.advanceTo(atMs * 1000)
  const moment = run.timeline.momentAt(atMs * 1000)
  return { moment, world: run.timeline.worldAt(moment) }
}

function getTargets(world: World): readonly StageClickTarget[] {
  const ids = world.nodes.map(({ state }) => state.id)
  return [
    ...ids.map((id): StageClickTarget => ({ kind: 'node', id })),
    ...world.inFlight.map(({ messageId }): StageClickTarget => ({ kind: 'message', messageId })),
    ...ids.slice(1).map((to): StageClickTarget => ({ kind: 'link', from: ids[0] ?? '', to })),
  ]
}

const actionsAt = (run: Run, atMs: number, target: StageClickTarget): readonly InterventionMenuAction[] =>
  getMenuActions(target, stateAt(run, atMs).world, run.plan)

const ids = (actions: readonly InterventionMenuAction[]) => actions.map(({ id }) => id)

describe('offered menu actions', () => {
  for (const run of runs) {
    test(`are all applied by the engine with default form values in ${run.plan.scenario.id}`, () => {
      let tried = 0
      for (let atMs = 49; atMs < 1700; atMs += 448) {
        const { moment, world } = stateAt(run, atMs)
        for (const target of getTargets(world)) {
          for (const action of getMenuActions(target, world, run.plan)) {
            const intervention = { ...buildInterventionFromForm(action, {}), atMs } as Intervention
            const edited = run.intervene(moment, intervention)
            edited.timeline.advanceTo(moment.at)
            const index = edited.plan.script.findIndex((other) => other.do === intervention.do && other.atMs === atMs)
            const state = edited.timeline.worldAt(edited.timeline.momentAt(moment.at)).script[index]
            expect(state, `${action.id} at ${atMs}`).toMatchObject({ state: 'applied' })
            tried++
          }
        }
      }
      expect(tried).toBeGreaterThan(100)
    }, 30_000)
  }
})

test('every fault kind appears in some menu', () => {
  const [run] = runs as [Run, Run]
  const offered = [49, 497, 945, 1000].flatMap((atMs) =>
    getTargets(stateAt(run, atMs).world).flatMap((target) => actionsAt(run, atMs, target)),
  )
  const kinds = new Set<string>(offered.map(({ intervention }) => intervention.do))
  expect(interventionKinds.filter((kind) => isFaultKind(kind) && !kinds.has(kind))).toEqual([])
})

describe('getMenuActions', () => {
  const [run] = runs as [Run, Run]
  const n1: StageClickTarget = { kind: 'node', id: 'n1' }
  const after = (intervention: object): Run =>
    run.intervene(stateAt(run, 1000).moment, { atMs: 1000, ...intervention } as Intervention)

  test('offers crash and pause when up, restart when down, and resume when paused', () => {
    expect(ids(actionsAt(run, 1000, n1))).toEqual(expect.arrayContaining(['crash', 'pause', 'wipe']))
    expect(ids(actionsAt(after({ do: 'crash', node: 'n1' }), 1000, n1))).toEqual(
      expect.arrayContaining(['restart', 'wipe']),
    )
    expect(ids(actionsAt(after({ do: 'crash', node: 'n1' }), 1000, n1))).not.toContain('crash')
    expect(ids(actionsAt(after({ do: 'pause', node: 'n1' }), 1000, n1))).toContain('resume')
  })

  test('offers to fire exactly the running timers', () => {
    const { world } = stateAt(run, 1000)
    const timers = world.nodes.find(({ state }) => state.id === 'n1')?.timers.map(({ name }) => `timeout-${name}`)
    expect(ids(actionsAt(run, 1000, n1)).filter((id) => id.startsWith('timeout'))).toEqual(timers)
  })

  test('offers a client only its requests, pause and resume', () => {
    const ana: StageClickTarget = { kind: 'node', id: 'c1' }
    const others = (actions: readonly InterventionMenuAction[]) => ids(actions).filter((id) => !id.startsWith('op-'))
    expect(others(actionsAt(run, 1000, ana))).toEqual(['pause'])
    expect(others(actionsAt(after({ do: 'pause', node: 'c1' }), 1000, ana))).toEqual(['resume'])
  })

  test('offers clock drift for a client that uses its own clock', () => {
    const locks = Run.create(e11, lockService)
    expect(ids(actionsAt(locks, 500, { kind: 'node', id: 'c1' }))).toEqual(['op-edit', 'op-read', 'pause', 'drift'])
  })

  test('offers heal only if the network has a fault', () => {
    expect(ids(actionsAt(run, 1000, n1))).not.toContain('heal')
    expect(ids(actionsAt(after({ do: 'cut', from: 'n1', to: 'n2' }), 1000, n1))).toContain('heal')
  })

  test('in a partition, offers only heal-all, and cutting off a node keeps the other sides', () => {
    const slow = after({ do: 'slowLink', from: 'n1', to: 'n2', delayMs: 9 })
    expect(ids(actionsAt(slow, 1000, { kind: 'link', from: 'n1', to: 'n2' }))).toContain('heal')
    const sides = [['n1'], ['n2', 'n3']]
    const partitioned = slow.intervene(stateAt(slow, 1000).moment, { atMs: 1000, do: 'partition', sides })
    const link = actionsAt(partitioned, 1000, { kind: 'link', from: 'n1', to: 'n2' })
    expect(ids(link)).toContain('healAll')
    expect(ids(link)).not.toContain('heal')
    const cutOff = actionsAt(partitioned, 1000, { kind: 'node', id: 'n2' }).find(({ id }) => id === 'cutOff')
    expect(cutOff?.intervention).toEqual({ do: 'partition', sides: [['n2'], ['n1'], ['n3']] })
  })

  test('offers only drop for a message on a blocked link', () => {
    const { world } = stateAt(run, 1000)
    const [from, to] = ['n1', 'n2']
    const messageId = { from, to, type: 'ship', sentAt: 990_000, k: 0, copy: 0 }
    const inFlight = [{ messageId, message: { type: 'ship' }, arrivesAt: 1_010_000, sendId: 0 }]
    const offered = (overrides: Partial<World>) =>
      ids(getMenuActions({ kind: 'message', messageId }, { ...world, inFlight, ...overrides }, run.plan))
    expect(offered({})).toEqual(['drop', 'release', 'hold', 'duplicate'])
    expect(offered({ sides: [[from], [to]] })).toEqual(['drop'])
    expect(offered({ links: [{ from, to, cut: true, lossPct: 0, slowUs: 0, since: 0 }] })).toEqual(['drop'])
  })

  test('offers nothing for a message that is no longer in flight', () => {
    const messageId = { from: 'n1', to: 'n2', type: 'nothing', sentAt: 1, k: 0, copy: 0 }
    expect(actionsAt(run, 1000, { kind: 'message', messageId })).toEqual([])
  })
})

test('buildLinkToggle cuts a healthy link and heals a cut one', () => {
  const [run] = runs as [Run, Run]
  const { moment, world } = stateAt(run, 1000)
  expect(buildLinkCutOrHeal('n1', 'n2', world)).toEqual({ do: 'cut', from: 'n1', to: 'n2' })
  const cut = run.intervene(moment, { atMs: 1000, do: 'cut', from: 'n2', to: 'n1' })
  expect(buildLinkCutOrHeal('n1', 'n2', stateAt(cut, 1000).world)).toEqual({ do: 'heal', from: 'n1', to: 'n2' })
})

describe('buildInterventionFromForm', () => {
  const action: InterventionMenuAction = {
    id: 'a',
    label: 'A…',
    intervention: { do: 'op', client: 'c1', op: 'write' },
    form: [
      { name: 'key', label: 'Key', kind: 'text', value: 'x' },
      { name: 'value', label: 'Value', kind: 'value', value: '1' },
      { name: 'to', label: 'To', kind: 'choice', value: '', choices: [] },
    ],
  }

  test('applies the values, uses defaults for missing ones and omits empty ones', () => {
    expect(buildInterventionFromForm(action, {})).toEqual({ do: 'op', client: 'c1', op: 'write', key: 'x', value: 1 })
    expect(buildInterventionFromForm(action, { key: 'y', value: 'seven', to: 'n2' })).toMatchObject({
      key: 'y',
      value: 'seven',
      to: 'n2',
    })
  })

  test('clamps numbers and uses the default for invalid input', () => {
    const slow: InterventionMenuAction = {
      id: 's',
      label: 'S…',
      intervention: { do: 'slow', node: 'n1', delayMs: 50 },
      form: [{ name: 'delayMs', label: 'More', kind: 'number', value: 50, min: 0, max: 1000 }],
    }
    expect(buildInterventionFromForm(slow, { delayMs: '-3' })).toMatchObject({ delayMs: 0 })
    expect(buildInterventionFromForm(slow, { delayMs: '9999' })).toMatchObject({ delayMs: 1000 })
    expect(buildInterventionFromForm(slow, { delayMs: 'much' })).toMatchObject({ delayMs: 50 })
  })

  test('sets a nested property by its path', () => {
    const tamper: InterventionMenuAction = {
      id: 't',
      label: 'T…',
      intervention: { do: 'tamper', from: 'n1', to: 'n2', type: 'vote', sentAtMs: 1, patch: {} },
      form: [
        { name: 'patch.term', label: 'term', kind: 'number', value: 3 },
        { name: 'patch.granted', label: 'granted', kind: 'toggle', value: true },
      ],
    }
    expect(buildInterventionFromForm(tamper, { 'patch.term': '9', 'patch.granted': false })).toMatchObject({
      patch: { term: 9, granted: false },
    })
  })

  test('builds an array from numeric path segments', () => {
    const cas: InterventionMenuAction = {
      id: 'c',
      label: 'C…',
      intervention: { do: 'op', client: 'c1', op: 'cas', key: 'x' },
      form: [
        { name: 'value.0', label: 'If it is', kind: 'value', value: '2' },
        { name: 'value.1', label: 'Write', kind: 'value', value: '3' },
      ],
    }
    expect(buildInterventionFromForm(cas, { 'value.1': '4' })).toMatchObject({ value: [2, 4] })
  })
})

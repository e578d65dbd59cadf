import { describe, expect, test } from 'vitest'
import type { Moment } from '../../../core/engine/timeline.ts'
import { interventionKinds, isFaultKind, type Intervention } from '../../../core/engine/interventions.ts'
import type { World } from '../../../core/engine/world.ts'
import { protocol as primaryBackup } from '../../../content/protocols/primary-backup/protocol.ts'
import { protocol as lockService } from '../../../content/protocols/lock-service/protocol.ts'
import { protocol as raft } from '../../../content/protocols/raft/protocol.ts'
import { Run } from '../../../runtime/run.ts'
import { scenario as e11 } from '../../../content/scenarios/e11-locks-and-fencing-tokens.ts'
import { scenario as e3 } from '../../../content/scenarios/e3-write-concern.ts'
import { scenario as f3 } from '../../../content/scenarios/f3-raft-commit-rule.ts'
import { actionsFor } from './actions.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { fill, type Action } from './actions/action.ts'
import { toggleLine } from './intervention-builders.ts'

const runs = [Run.create(e3, primaryBackup), Run.create(f3, raft)]

function momentOf(run: Run, atMs: number): { readonly moment: Moment; readonly world: World } {
  run.timeline.advanceTo(atMs * 1000)
  const moment = run.timeline.momentAt(atMs * 1000)
  return { moment, world: run.timeline.worldAt(moment) }
}

function targetsIn(world: World): readonly StageTarget[] {
  const ids = world.nodes.map(({ state: now }) => now.id)
  return [
    ...ids.map((id): StageTarget => ({ kind: 'node', id })),
    ...world.inFlight.map(({ messageId: birth }): StageTarget => ({ kind: 'message', messageId: birth })),
    ...ids.slice(1).map((to): StageTarget => ({ kind: 'link', from: ids[0] ?? '', to })),
  ]
}

const actionsOf = (run: Run, atMs: number, target: StageTarget): readonly Action[] =>
  actionsFor(target, momentOf(run, atMs).world, run.plan)

const ids = (actions: readonly Action[]) => actions.map(({ id }) => id)

describe('whatever is offered', () => {
  for (const run of runs) {
    test(`the engine takes it, at any moment of ${run.plan.scenario.id}, with the form as it stands`, () => {
      let tried = 0
      for (let atMs = 49; atMs < 1700; atMs += 448) {
        const { moment, world } = momentOf(run, atMs)
        for (const target of targetsIn(world)) {
          for (const action of actionsFor(target, world, run.plan)) {
            const line = { ...fill(action, {}), atMs } as Intervention
            const acted = run.intervene(moment, line)
            acted.timeline.advanceTo(moment.at)
            const place = acted.plan.script.findIndex((each) => each.do === line.do && each.atMs === atMs)
            const state = acted.timeline.worldAt(acted.timeline.momentAt(moment.at)).script[place]
            expect(state, `${action.id} at ${atMs}`).toMatchObject({ state: 'applied' })
            tried++
          }
        }
      }
      expect(tried).toBeGreaterThan(100)
    }, 30_000)
  }
})

test('every kind of fault is in the menu of something', () => {
  const [run] = runs as [Run, Run]
  const offered = [49, 497, 945, 1000].flatMap((atMs) =>
    targetsIn(momentOf(run, atMs).world).flatMap((target) => actionsOf(run, atMs, target)),
  )
  const kinds = new Set<string>(offered.map(({ line }) => line.do))
  expect(interventionKinds.filter((kind) => isFaultKind(kind) && !kinds.has(kind))).toEqual([])
})

describe('what is offered follows the state', () => {
  const [run] = runs as [Run, Run]
  const n1: StageTarget = { kind: 'node', id: 'n1' }
  const after = (line: object): Run =>
    run.intervene(momentOf(run, 1000).moment, { atMs: 1000, ...line } as Intervention)

  test('a running node can crash and pause, a dead one restart, a paused one resume', () => {
    expect(ids(actionsOf(run, 1000, n1))).toEqual(expect.arrayContaining(['crash', 'pause', 'wipe']))
    expect(ids(actionsOf(after({ do: 'crash', node: 'n1' }), 1000, n1))).toEqual(
      expect.arrayContaining(['restart', 'wipe']),
    )
    expect(ids(actionsOf(after({ do: 'crash', node: 'n1' }), 1000, n1))).not.toContain('crash')
    expect(ids(actionsOf(after({ do: 'pause', node: 'n1' }), 1000, n1))).toContain('resume')
  })

  test('every running timer can be fired, and only those', () => {
    const { world } = momentOf(run, 1000)
    const timers = world.nodes.find(({ state: now }) => now.id === 'n1')?.timers.map(({ name }) => `timeout-${name}`)
    expect(ids(actionsOf(run, 1000, n1)).filter((id) => id.startsWith('timeout'))).toEqual(timers)
  })

  test('a client has its requests, and can stand still and go on', () => {
    const ana: StageTarget = { kind: 'node', id: 'c1' }
    const others = (actions: readonly Action[]) => ids(actions).filter((id) => !id.startsWith('op-'))
    expect(others(actionsOf(run, 1000, ana))).toEqual(['pause'])
    expect(others(actionsOf(after({ do: 'pause', node: 'c1' }), 1000, ana))).toEqual(['resume'])
  })

  test('a client that goes by a clock of its own can have a wrong one', () => {
    const locks = Run.create(e11, lockService)
    expect(ids(actionsOf(locks, 500, { kind: 'node', id: 'c1' }))).toEqual(['op-edit', 'op-read', 'pause', 'drift'])
  })

  test('healing is offered where something is wrong', () => {
    expect(ids(actionsOf(run, 1000, n1))).not.toContain('heal')
    expect(ids(actionsOf(after({ do: 'cut', from: 'n1', to: 'n2' }), 1000, n1))).toContain('heal')
  })

  test('where the network is parted, it is healed as a whole, and whoever is cut off leaves the others as they are', () => {
    const slow = after({ do: 'slowLink', from: 'n1', to: 'n2', delayMs: 9 })
    expect(ids(actionsOf(slow, 1000, { kind: 'link', from: 'n1', to: 'n2' }))).toContain('heal')
    const sides = [['n1'], ['n2', 'n3']]
    const parted = slow.intervene(momentOf(slow, 1000).moment, { atMs: 1000, do: 'partition', sides })
    const link = actionsOf(parted, 1000, { kind: 'link', from: 'n1', to: 'n2' })
    expect(ids(link)).toContain('healAll')
    expect(ids(link)).not.toContain('heal')
    const cutOff = actionsOf(parted, 1000, { kind: 'node', id: 'n2' }).find(({ id }) => id === 'cutOff')
    expect(cutOff?.line).toEqual({ do: 'partition', sides: [['n2'], ['n1'], ['n3']] })
  })

  test('a message that runs into a cut can be dropped, and nothing else', () => {
    const { world } = momentOf(run, 1000)
    const [from, to] = ['n1', 'n2']
    const birth = { from, to, type: 'ship', sentAt: 990_000, k: 0, copy: 0 }
    const flights = [{ messageId: birth, message: { type: 'ship' }, arrivesAt: 1_010_000, sendId: 0 }]
    const offered = (more: Partial<World>) =>
      ids(actionsFor({ kind: 'message', messageId: birth }, { ...world, inFlight: flights, ...more }, run.plan))
    expect(offered({})).toEqual(['drop', 'release', 'hold', 'duplicate'])
    expect(offered({ sides: [[from], [to]] })).toEqual(['drop'])
    expect(offered({ links: [{ from, to, cut: true, lossPct: 0, slowUs: 0, since: 0 }] })).toEqual(['drop'])
  })

  test('a message that is gone offers nothing', () => {
    const birth = { from: 'n1', to: 'n2', type: 'nothing', sentAt: 1, k: 0, copy: 0 }
    expect(actionsOf(run, 1000, { kind: 'message', messageId: birth })).toEqual([])
  })
})

test('a click on a link cuts it, and heals it where it is cut', () => {
  const [run] = runs as [Run, Run]
  const { moment, world } = momentOf(run, 1000)
  expect(toggleLine('n1', 'n2', world)).toEqual({ do: 'cut', from: 'n1', to: 'n2' })
  const cut = run.intervene(moment, { atMs: 1000, do: 'cut', from: 'n2', to: 'n1' })
  expect(toggleLine('n1', 'n2', momentOf(cut, 1000).world)).toEqual({ do: 'heal', from: 'n1', to: 'n2' })
})

describe('the answers to a form', () => {
  const action: Action = {
    id: 'a',
    label: 'A…',
    line: { do: 'op', client: 'c1', op: 'write' },
    form: [
      { name: 'key', label: 'Key', kind: 'text', value: 'x' },
      { name: 'value', label: 'Value', kind: 'value', value: '1' },
      { name: 'to', label: 'To', kind: 'choice', value: '', choices: [] },
    ],
  }

  test('go into the line; what is left open keeps the form’s own value or stays out', () => {
    expect(fill(action, {})).toEqual({ do: 'op', client: 'c1', op: 'write', key: 'x', value: 1 })
    expect(fill(action, { key: 'y', value: 'seven', to: 'n2' })).toMatchObject({
      key: 'y',
      value: 'seven',
      to: 'n2',
    })
  })

  test('are kept within bounds, and nonsense is left aside', () => {
    const slow: Action = {
      id: 's',
      label: 'S…',
      line: { do: 'slow', node: 'n1', delayMs: 50 },
      form: [{ name: 'delayMs', label: 'More', kind: 'number', value: 50, min: 0, max: 1000 }],
    }
    expect(fill(slow, { delayMs: '-3' })).toMatchObject({ delayMs: 0 })
    expect(fill(slow, { delayMs: '9999' })).toMatchObject({ delayMs: 1000 })
    expect(fill(slow, { delayMs: 'much' })).toMatchObject({ delayMs: 50 })
  })

  test('can change a part of a part', () => {
    const tamper: Action = {
      id: 't',
      label: 'T…',
      line: { do: 'tamper', from: 'n1', to: 'n2', type: 'vote', sentAtMs: 1, patch: {} },
      form: [
        { name: 'patch.term', label: 'term', kind: 'number', value: 3 },
        { name: 'patch.granted', label: 'granted', kind: 'toggle', value: true },
      ],
    }
    expect(fill(tamper, { 'patch.term': '9', 'patch.granted': false })).toMatchObject({
      patch: { term: 9, granted: false },
    })
  })

  test('can be the places of a pair', () => {
    const cas: Action = {
      id: 'c',
      label: 'C…',
      line: { do: 'op', client: 'c1', op: 'cas', key: 'x' },
      form: [
        { name: 'value.0', label: 'If it is', kind: 'value', value: '2' },
        { name: 'value.1', label: 'Write', kind: 'value', value: '3' },
      ],
    }
    expect(fill(cas, { 'value.1': '4' })).toMatchObject({ value: [2, 4] })
  })
})

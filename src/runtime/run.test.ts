import { describe, expect, it } from 'vitest'
import type { Protocol } from '../core/engine/protocol.ts'
import { msToMicros } from '../core/engine/protocol.ts'
import type { Intervention } from '../core/engine/interventions.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { counterProtocol, counterScenario } from '../core/engine/testing/counter-protocol.ts'
import type { World } from '../core/engine/world.ts'
import { Run } from './run.ts'

const create = (change: Partial<Scenario> = {}, protocol: Protocol = counterProtocol): Run =>
  Run.create(counterScenario(change), protocol)

/** Played to its end, it is this. */
function endOf({ plan, timeline }: Run): World {
  timeline.advanceTo(plan.endsAt)
  return timeline.worldAt(timeline.frontier)
}

const crash: Intervention = { atMs: 300, do: 'crash', node: 'n1' }
const restart: Intervention = { atMs: 600, do: 'restart', node: 'n1' }
const linesOf = (run: Run): readonly string[] => run.plan.script.map(({ atMs, do: name }) => `${atMs} ${name}`)

describe('an act', () => {
  it('at the frontier goes on with the same run', () => {
    const run = create()
    run.timeline.advanceTo(msToMicros(300))
    const acted = run.act(run.timeline.frontier, crash)
    expect(linesOf(acted)).toEqual(['300 crash'])
    expect(acted.timeline.trace.slice(0, run.timeline.trace.length)).toEqual(run.timeline.trace)
    expect(endOf(acted)).toEqual(endOf(create({ script: [crash] })))
  })

  it('in the past keeps the lines that come later, and leaves the old run alone', () => {
    const run = create({ script: [restart] })
    const before = endOf(run)
    const acted = run.act(run.timeline.momentAt(msToMicros(300)), crash)
    expect(linesOf(acted)).toEqual(['300 crash', '600 restart'])
    expect(endOf(acted)).toEqual(endOf(create({ script: [crash, restart] })))
    expect([endOf(run), linesOf(run)]).toEqual([before, ['600 restart']])
  })

  it('comes after the other lines of its instant', () => {
    const run = create({ script: [crash] })
    run.timeline.advanceTo(msToMicros(300))
    expect(linesOf(run.act(run.timeline.frontier, { ...restart, atMs: 300 }))).toEqual(['300 crash', '300 restart'])
  })

  it('that is malformed is refused and changes nothing', () => {
    const run = create()
    const line = { do: 'crash', node: 'n9', atMs: 0 } as Intervention
    expect(() => run.act(run.timeline.frontier, line)).toThrow(/n9/)
    expect(linesOf(run)).toEqual([])
  })
})

describe('an edit', () => {
  it('takes a line out, or moves it, and plays again from the first difference', () => {
    const run = create({ script: [crash, restart] })
    run.timeline.advanceTo(msToMicros(900))
    const [first, second] = run.plan.script as [Intervention, Intervention]
    expect(endOf(run.edit([first]))).toEqual(endOf(create({ script: [crash] })))
    expect(endOf(run.edit([second]))).toEqual(endOf(create({ script: [restart] })))
    const moved = { ...first, atMs: 700 }
    expect(endOf(run.edit([moved, second]))).toEqual(endOf(create({ script: [restart, moved] })))
  })

  it('may put a line before all others, long before', () => {
    const late: Intervention = { ...restart, atMs: 8500 }
    const run = create({ script: [late], endMs: 9000 })
    run.timeline.advanceTo(msToMicros(9000))
    const edited = run.edit([crash, ...run.plan.script])
    expect(endOf(edited)).toEqual(endOf(create({ script: [crash, late], endMs: 9000 })))
  })

  it('beyond the frontier plays nothing', () => {
    const run = create({ script: [crash, restart] })
    run.timeline.advanceTo(msToMicros(100))
    const edited = run.edit(run.plan.script.slice(0, 1))
    expect(edited.timeline.frontier).toEqual(run.timeline.frontier)
    expect(linesOf(edited)).toEqual(['300 crash'])
  })

  it('that changes nothing is the same run', () => {
    const run = create({ script: [crash, restart] })
    expect(run.edit([...run.plan.script])).toBe(run)
  })
})

describe('playing past the end', () => {
  it('is the run that had the later end from the beginning, wherever the checkpoints lie', () => {
    for (let endMs = 4000; endMs <= 8000; endMs += 400) {
      const run = create({ endMs })
      run.timeline.advanceTo(run.plan.endsAt)
      const later = run.extend()
      const whole = create({ endMs: later.plan.scenario.endMs })
      expect([endMs, endOf(later)]).toEqual([endMs, endOf(whole)])
    }
  })
})

describe('the fates of writes', () => {
  it('counts copies on servers, not on clients', () => {
    const run = create()
    run.timeline.advanceTo(run.plan.endsAt)
    expect([...run.fatesAt(run.timeline.frontier).values()].map(({ targetCopies: of }) => of)).toContain(3)
  })
})

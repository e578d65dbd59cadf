import { describe, expect, test } from 'vitest'
import { protocol as lockService } from '../../../content/protocols/lock-service/protocol.ts'
import { protocol } from '../../../content/protocols/primary-backup/protocol.ts'
import { Run } from '../../../runtime/run.ts'
import { scenario } from '../../../content/scenarios/e3-write-concern.ts'
import { scenario as e11 } from '../../../content/scenarios/e11-locks-and-fencing-tokens.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import type { InFlightMessage } from '../../../core/engine/world.ts'
import { dropLine } from '../input/intervention-builders.ts'
import { interventionForTool, fits, formOf, meantBy, standStill } from './tool.ts'
import type { FaultTool } from '../../state/stage-target.ts'
import type { StageTarget } from '../../state/stage-target.ts'

const run = Run.create(scenario, protocol)
const worldAt = (ms: number) => {
  run.timeline.advanceTo(ms * 1000)
  return run.timeline.worldAt(run.timeline.momentAt(ms * 1000))
}
const s2: StageTarget = { kind: 'node', id: 'n2' }
const ana: StageTarget = { kind: 'node', id: 'c1' }
const wire: StageTarget = { kind: 'link', from: 'n1', to: 'n2' }

describe('a tool', () => {
  test('is for one kind of thing, and people are neither killed nor late', () => {
    const world = worldAt(5000)
    const things = [s2, ana, wire]
    const fitting = (tool: FaultTool) => things.map((thing) => fits(tool, thing, world, run.plan))
    expect(fitting('kill')).toEqual([true, false, false])
    expect(fitting('skew')).toEqual([true, false, false])
    expect(fitting('cut')).toEqual([false, false, true])
    expect(fitting('drop')).toEqual([false, false, false])
  })

  test('cuts the link on which a message is on its way, and drops the message', () => {
    const flight = worldAt(3010).inFlight[0]
    if (!flight) throw new Error('There is no message under way.')
    const { messageId: birth } = flight
    const message: StageTarget = { kind: 'message', messageId: birth }
    expect(meantBy('cut', message)).toEqual({ kind: 'link', from: birth.from, to: birth.to })
    expect(meantBy('drop', message)).toEqual(message)
  })

  test('drops what is on its way, not what has arrived: that may still be drawn', () => {
    const { inFlight: flights } = worldAt(3010)
    const [first] = flights
    if (!first) throw new Error('There is no message under way.')
    const message: StageTarget = { kind: 'message', messageId: first.messageId }
    const fitsAt = (ms: number) => fits('drop', message, worldAt(ms), run.plan)
    expect([3010, 5000].map(fitsAt)).toEqual([true, false])
  })

  test('does not offer what arrives in this very instant: the act would come too late', () => {
    const [{ messageId: birth, arrivesAt }] = worldAt(3010).inFlight as [InFlightMessage]
    worldAt(4000)
    const { step } = run.timeline.momentAt(arrivesAt - 1)
    const world = run.timeline.worldAt({ at: arrivesAt, step })
    const late = run.intervene({ at: arrivesAt, step }, { ...dropLine(birth), atMs: 0 })
    expect(world.inFlight.map((flight) => flight.messageId)).toContainEqual(birth)
    expect(late.timeline.trace.findLast(({ kind }) => kind === 'script')).toMatchObject({ applied: false })
    expect(fits('drop', { kind: 'message', messageId: birth }, world, run.plan)).toBe(false)
  })

  test('sets the clock of a client wrong where that can change something', () => {
    const locks = Run.create(e11, lockService)
    const { plan, timeline } = locks
    const world = timeline.worldAt(timeline.momentAt(0))
    expect([fits('skew', ana, world, plan), fits('kill', ana, world, plan)]).toEqual([true, false])
    expect(formOf('skew', ana, world, plan)).toBe('drift')
    expect(formOf('skew', { kind: 'node', id: 'n1' }, world, plan)).toBe('skew')
  })

  test('used on what is broken mends it', () => {
    const whole = worldAt(5000)
    expect(interventionForTool('kill', s2, whole)).toEqual({ do: 'crash', node: 'n2' })
    expect(interventionForTool('cut', wire, whole)).toEqual({ do: 'cut', from: 'n1', to: 'n2' })
    expect(interventionForTool('cut', wire, worldAt(5100))).toEqual({ do: 'heal' })
    const killed = run.edit([...run.plan.script, { atMs: 5000, do: 'crash', node: 'n2' }])
    killed.timeline.advanceTo(5_000_000)
    expect(interventionForTool('kill', s2, killed.timeline.worldAt(killed.timeline.frontier))).toEqual({
      do: 'restart',
      node: 'n2',
    })
  })
})

test('time stands where there is a message to drop, at any moment: what is sent into a cut is none', () => {
  for (let ms = 3000; ms < 7000; ms += 50) {
    const player = createPlayer({ run, at: ms * 1000 })
    standStill(player)
    expect(player.world().inFlight, `from ${ms} ms on`).not.toEqual([])
  }
})

import { describe, expect, test } from 'vitest'
import { findFirstDifferingEvent, countStepsBeforeDivergence } from './divergence.ts'
import type { Player } from './player.ts'
import { createTestPlayer, playTestPlayerFor, createForkedTestPlayer, createTestRun } from './testing/test-player.ts'

function createComparingPlayer(forkAt?: number): Player {
  const player = createForkedTestPlayer(forkAt)
  player.compare(0)
  return player
}
const comparedWorld = (player: Player) => {
  const { beside, runs } = player.getState()
  return beside && runs[beside.index]?.run.timeline.worldAt(beside.moment)
}

describe('findFirstDifferingEvent', () => {
  test('a fork shares every event and step before its intervention', () => {
    const player = createForkedTestPlayer()
    player.seekToEnd()
    const [a, b] = player.getState().runs.map(({ run }) => run.timeline)
    const index = findFirstDifferingEvent(a!, b!)!
    expect(b!.trace[index]).toMatchObject({ kind: 'script', at: 300_000 })
    expect(a!.trace.slice(0, index)).toEqual(b!.trace.slice(0, index))
    expect(countStepsBeforeDivergence(a!, b!)).toBe(Math.min(a!.trace[index]!.step, b!.trace[index]!.step) - 1)
  })

  test('returns undefined for runs that are identical so far', () => {
    const first = createTestPlayer()
    const second = createTestPlayer()
    first.seek(200_000)
    second.seek(400_000)
    expect(findFirstDifferingEvent(first.run().timeline, second.run().timeline)).toBeUndefined()
    expect(countStepsBeforeDivergence(first.run().timeline, second.run().timeline)).toBe(first.getState().moment.step)
  })

  test('ignores the order of the fields of a script’s entry', () => {
    const first = createTestPlayer({ script: [{ atMs: 200, do: 'pause', node: 'n2' }] })
    const second = createTestPlayer()
    second.editScript([{ node: 'n2', do: 'pause', atMs: 200 }])
    first.seekToEnd()
    second.seekToEnd()
    expect(findFirstDifferingEvent(first.run().timeline, second.run().timeline)).toBeUndefined()
  })

  test('finds the first differing event of two independent runs', () => {
    const script = [{ atMs: 200, do: 'pause', node: 'n2' }] as const
    const first = createTestPlayer()
    const second = createTestPlayer({ script })
    first.seekToEnd()
    second.seekToEnd()
    const a = first.run().timeline
    const b = second.run().timeline
    const index = findFirstDifferingEvent(a, b)!
    expect(b.trace[index]).toMatchObject({ kind: 'script', at: 200_000 })
    expect(a.trace.slice(0, index)).toEqual(b.trace.slice(0, index))
  })
})

describe('comparing two runs', () => {
  test('within an instant that differs, the compared run is at the end of that instant', () => {
    const player = createTestPlayer()
    // From 40 ms on, n1 sends heartbeats in only one of the runs.
    player.addRun(createTestRun({ script: [{ atMs: 40, do: 'pause', node: 'n1' }] }), { title: 'paused' })
    player.show(0)
    player.compare(1)
    player.seek(49_999)
    player.step(1, 'event')
    const { moment, beside, runs } = player.getState()
    const [a, b] = runs.map(({ run }) => run.timeline)
    expect(moment.step).toBeLessThan(a!.momentAt(50_000).step)
    expect(beside?.moment).toEqual({ at: 50_000, step: b!.momentAt(50_000).step })
  })

  test('a hidden run is not compared until it is restored', () => {
    const player = createComparingPlayer()
    player.hide(0)
    expect(player.getState().beside).toBeUndefined()
    player.restore(0)
    expect(player.getState().beside?.index).toBe(0)
  })

  test('both runs follow one playhead, which stays in place when they swap sides', () => {
    const player = createComparingPlayer()
    player.seek(500_000)
    expect(player.getState().beside).toMatchObject({ index: 0, moment: { at: 500_000 } })
    expect(player.world().nodes[0]?.state.up).toBe('down')
    expect(comparedWorld(player)?.nodes[0]?.state.up).toBe('up')
    player.show(0)
    expect(player.getState()).toMatchObject({ shown: 0, at: 500_000, beside: { index: 1 } })
  })

  test('both runs are at the same step until they diverge', () => {
    const player = createComparingPlayer()
    player.seek(49_999)
    for (let i = 0; i < 3; i++) {
      player.step(1, 'event')
      expect(player.getState().beside?.moment).toEqual(player.getState().moment)
    }
  })

  test('playback advances the frontier of the compared run too', () => {
    const player = createTestPlayer()
    player.seek(300_000)
    player.addRun(createTestRun({ seed: 2 }), { title: 'the fix' })
    player.compare(0)
    player.play()
    playTestPlayerFor(player, 0.4)
    expect(player.getState().runs.map(({ frontier }) => frontier.at)).toEqual([700_000, 700_000])
  })

  test('at the end of an instant in one run, the other is also at its end', () => {
    const player = createComparingPlayer(5_000)
    player.show(0)
    expect(player.world().nodes[0]?.state.up).toBe('up')
    expect(comparedWorld(player)?.nodes[0]?.state.up).toBe('down')
  })

  test('switching runs during playback does not pause', () => {
    const player = createComparingPlayer()
    player.play()
    playTestPlayerFor(player, 0.1)
    player.show(0)
    expect(player.getState()).toMatchObject({ status: 'playing', shown: 0, beside: { index: 1 } })
  })

  test('an intervention in the past forks a third run and keeps the comparison', () => {
    const player = createComparingPlayer()
    player.seek(500_000)
    player.seek(400_000)
    player.intervene({ do: 'crash', node: 'n2' })
    expect(player.getState().runs.map(({ id, parent = 'none' }) => `${id} ${parent}`)).toEqual(['A none', 'B A', 'C B'])
    expect(player.getState()).toMatchObject({ shown: 2, beside: { index: 0 } })
  })

  test('undoing a fork also ends the comparison with it', () => {
    const player = createForkedTestPlayer()
    player.show(0)
    player.compare(1)
    player.undo()
    expect(player.getState().runs).toHaveLength(1)
    expect(player.getState().beside).toBeUndefined()
    player.redo()
    expect(player.getState().runs).toHaveLength(2)
  })

  test('null ends the comparison, and a run cannot be compared with itself', () => {
    const player = createForkedTestPlayer()
    player.compare(1)
    expect(player.getState().beside).toBeUndefined()
    player.compare(0)
    player.compare(null)
    expect(player.getState().beside).toBeUndefined()
  })
})

describe('run list', () => {
  test('renaming a run can be undone without moving the playhead', () => {
    const player = createForkedTestPlayer()
    player.rename(1, 'n1 dies')
    expect(player.getState().runs[1]?.name).toBe('n1 dies')
    player.undo()
    expect(player.getState().runs[1]?.name).toBe('')
    expect(player.getState().at).toBe(300_000)
  })

  test('a fork does not inherit its parent’s name', () => {
    const player = createForkedTestPlayer()
    player.rename(1, 'n1 dies')
    player.seekToEnd()
    player.seek(400_000)
    player.intervene({ do: 'crash', node: 'n2' })
    expect(player.getState().runs[2]?.name).toBe('')
  })

  test('a hidden run cannot be shown or compared until it is restored', () => {
    const player = createForkedTestPlayer()
    player.hide(1)
    expect(player.getState().shown).toBe(0)
    player.show(1)
    player.compare(1)
    expect(player.getState()).toMatchObject({ shown: 0 })
    expect(player.getState().beside).toBeUndefined()
    player.restore(1)
    player.show(1)
    expect(player.getState().shown).toBe(1)
  })

  test('the last visible run cannot be hidden', () => {
    const player = createForkedTestPlayer()
    player.hide(0)
    player.hide(1)
    expect(player.getState().runs.map(({ isHidden }) => isHidden)).toEqual([true, false])
    expect(player.getState().shown).toBe(1)
  })
})

describe('navigation', () => {
  test('a loop repeats until it is cleared', () => {
    const player = createTestPlayer()
    player.seek(200_000)
    player.loop({ from: 200_000, to: 400_000 })
    player.play()
    playTestPlayerFor(player, 0.22)
    expect(player.getState().at).toBeLessThan(300_000)
    playTestPlayerFor(player, 2)
    expect(player.getState().at).toBeGreaterThanOrEqual(200_000)
    expect(player.getState().at).toBeLessThan(400_000)
    player.loop(null)
    playTestPlayerFor(player, 0.5)
    expect(player.getState().at).toBeGreaterThan(400_000)
  })

  test('steps to the next message delivery or to the next event of one node', () => {
    const player = createTestPlayer()
    const lastEvents = () => {
      const { timeline } = player.run()
      const { moment } = player.getState()
      return timeline.trace.filter(({ step }) => step === moment.step)
    }
    for (let i = 0; i < 5; i++) {
      player.step(1, 'message')
      expect(lastEvents().some(({ kind }) => kind === 'deliver' || kind === 'undelivered')).toBe(true)
    }
    for (let i = 0; i < 5; i++) {
      player.step(1, { node: 'n3' })
      expect(lastEvents().some((event) => 'node' in event && event.node === 'n3')).toBe(true)
    }
    const { moment } = player.getState()
    player.step(-1, { node: 'n3' })
    player.step(1, { node: 'n3' })
    expect(player.getState().moment).toEqual(moment)
  })

  test('seeks to a step within an instant', () => {
    const player = createTestPlayer()
    player.seekToEnd()
    const middle = player.run().timeline.momentOfStep(2)
    player.seekToMoment(middle)
    expect(player.getState().moment).toEqual(middle)
    expect(player.getState().runs[0]?.frontier.at).toBeGreaterThan(middle.at)
  })
})

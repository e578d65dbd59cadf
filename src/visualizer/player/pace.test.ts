import { expect, test } from 'vitest'
import { findPace, getAdvanceUs, type PaceSources } from './pace.ts'
import type { PlaybackStep, Stretch } from './steps.ts'

const EVEN: PaceSources = { usPerMs: 10, speed: 1, steps: [], waits: [], slowMotion: [], holds: [] }

const playAt = (usPerMs: number): Stretch => ({ from: 0, to: 1000, durationMs: 1000 / usPerMs })
const step: PlaybackStep = {
  kind: 'event',
  at: 0,
  until: 1000,
  text: '',
  events: [],
  nodes: [],
  sends: [],
  stretches: [playAt(5)],
}
const steps = [step]
const waits = [{ ...playAt(100), isWait: true }]
const slowMotion = [playAt(2)]
const holds = [playAt(1)]

test.each<[string, Partial<PaceSources>, number, number]>([
  ['a step overrides a wait', { steps, waits }, 5, 1],
  ['slow motion limits a step', { steps, slowMotion }, 2, 1],
  ['a wait ignores slow motion', { waits, slowMotion }, 100, 10],
  ['a high speed shortens slow motion', { slowMotion, speed: 4 }, 8, 1],
  ['a low speed does not lengthen slow motion', { slowMotion, speed: 0.5 }, 2, 1],
  ['a hold overrides a wait and the speed', { waits, holds, speed: 4 }, 1, 1],
])('%s', (_, sources, usPerMs, fastForward) => {
  expect(findPace({ ...EVEN, ...sources }, 0)).toEqual({ usPerMs, fastForward, until: 1000 })
})

test('the pace changes within a frame, where a stretch ends', () => {
  expect(getAdvanceUs({ ...EVEN, holds }, 990, 20)).toBe(10 + 100)
})

import { describe, expect, test } from 'vitest'
import { counterProtocol, counterScenario } from '../../core/engine/testing/counter-protocol.ts'
import { everyHalt } from '../player/sync.ts'
import { createPlayer } from '../player/player.ts'
import { Run } from '../run.ts'
import { placeIn, getSlides, turnFrom, type Slide, type Standing, type Turn, standAt } from './slides.ts'

const options = [{ say: 'this', right: true }, { say: 'that' }]
const stops = [
  { when: 100, say: 'One.', ask: 'Which?', options },
  { when: 200, say: 'Two.' },
  { when: 300, say: 'Three.', ask: 'And now?', options },
]
const run = Run.create(counterScenario({ pace: 1000, stops }), counterProtocol)
const halts = everyHalt(run)
const names = (scenes: readonly Slide[]) =>
  scenes
    .map((scene) => `${scene.isFixed ? 'fixed ' : ''}${scene.kind}${'halt' in scene ? scene.halt + 1 : ''}`)
    .join(', ')

describe('a part shows', () => {
  test.each([
    ['all of a scenario, and its fix', {}, [], 'begin, question1, answer1, said2, question3, answer3, end, fixed end'],
    [
      'what is told of the fix, too',
      { from: 3 },
      halts.slice(0, 1),
      'question3, answer3, end, fixed question1, fixed answer1, fixed end',
    ],
    ['no fix where there is none', { from: 3 }, undefined, 'question3, answer3, end'],
    ['no end where it stops before', { from: 2, to: 2 }, [], 'said2'],
    ['the end, where it is to go further than the story', { from: 9 }, undefined, 'end'],
  ])('%s', (_, part, fixed, expected) => {
    expect(names(getSlides(halts, fixed, part))).toBe(expected)
  })
})

describe('a press', () => {
  const scenes = getSlides(halts, [], {})
  const played: Turn = { to: 'play' }
  const at = (scene: number): Turn => ({ to: 'scene', scene })
  test.each<[string, Partial<Standing>, 1 | -1, Turn]>([
    ['plays from the beginning to the first question', { place: 0 }, 1, played],
    ['is there at once while it plays', { place: 0.5, isPlaying: true }, 1, at(1)],
    ['plays on where somebody has stopped it', { place: 0.5 }, 1, played],
    ['shows the answer', { place: 1 }, 1, at(2)],
    ['plays on to what came of it', { place: 2 }, 1, played],
    ['plays on to the end', { place: 5 }, 1, played],
    ['puts the fix beside the end', { place: 6 }, 1, at(7)],
    ['opens the next part after the last scene', { place: 7 }, 1, { to: 'next' }],
    ['stays at the end of the lecture', { place: 7, isLast: true }, 1, { to: 'nowhere' }],
    ['back asks again', { place: 2 }, -1, at(1)],
    ['back while it plays returns to where it began', { place: 2.5 }, -1, at(2)],
    ['back from the fix returns to the end', { place: 7 }, -1, at(6)],
    ['back from the beginning returns to the part before', { place: 0 }, -1, { to: 'before' }],
    ['back stays at the beginning of the lecture', { place: 0, isFirst: true }, -1, { to: 'nowhere' }],
  ])('%s', (_, standing, by, turn) => {
    expect(turnFrom({ scenes, place: 0, isPlaying: false, isFirst: false, isLast: false, ...standing }, by)).toEqual(
      turn,
    )
  })
})

test('every scene is known again where it is shown, and asks what it asked', () => {
  const scenes = getSlides(halts, undefined, {})
  const player = createPlayer({ run, at: 0 })
  const placeNow = () => {
    const { moment, at, stop, status } = player.getState()
    return placeIn(scenes, halts, {
      moment,
      halt: stop?.at === at ? halts.findIndex(({ index }) => index === stop.index) : undefined,
      isAnswered: stop?.answer !== undefined,
      isAtEnd: status === 'ended',
      isFixed: false,
      isPlaying: status === 'playing',
    })
  }
  const there = [...scenes.keys()]
  for (const place of [...there, ...there.toReversed()]) {
    const scene = scenes[place]
    if (scene) player.stand(standAt(player.session(), scene, 0), false)
    expect(placeNow()).toBe(place)
    expect(player.getState().status === 'asking').toBe(scene?.kind === 'question' || scene?.kind === 'said')
  }
})

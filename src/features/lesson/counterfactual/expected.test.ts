import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { Run } from '../../../runtime/run.ts'
import { cameSo, guessText } from './expected.ts'

const answer = 'my guess'
const [right, wrong] = [`You said “${answer}”, and you were right.`, `You said “${answer}”. It turned out otherwise.`]
const open = `You said “${answer}”. That was still undecided when the run ended.`

/** Of a guess after an act in that scenario: what is said of it at these moments. */
async function toldOf(id: string, atMs: number, node: string, check: string | null, moments: readonly number[]) {
  const scenario = await loadScenario(id)
  const player = createPlayer({ run: Run.create(scenario, await loadProtocol(scenario.protocol)), at: 0 })
  player.setNarration('none')
  player.seek(atMs * 1000)
  player.intervene({ do: 'crash', node })
  const expected = { run: player.run(), check, answer }
  return moments.map((ms) => {
    player.seek(ms * 1000)
    return cameSo(expected, player)
  })
}

test('that a promise breaks is right as soon as it does, and wrong once the run is over without it', async () => {
  expect(await toldOf('B2', 105, 'n1', 'no-duplicate-effects', [2400, 2500])).toEqual(['', wrong])
  expect(await toldOf('C8', 8000, 'n3', 'acked-writes-survive', [12_100, 12_200])).toEqual(['', right])
})

test('that all are kept is wrong as soon as one breaks, and right at the end at the earliest', async () => {
  expect(await toldOf('C8', 1000, 'n3', null, [1100, 12_200])).toEqual(['', wrong])
  expect(await toldOf('B2', 105, 'n1', null, [2400, 2500])).toEqual(['', right])
})

test('what nobody can judge at the end is neither', async () => {
  expect(await toldOf('E9', 230, 'n5', 'replicas-converge', [1900, 2000])).toEqual(['', open])
})

test('whether a guess about the story was right names what the story asked', async () => {
  const { stops: [stop] = [] } = await loadScenario('B2')
  if (!stop) throw new Error('B2 asks something')
  const asked = 'The story asked “What does the app know of the payment?”'
  const is = '“Nothing: it may have failed or succeeded”.'
  expect(guessText(stop, 1)).toBe(`${asked} You were wrong. The right answer is ${is}`)
  expect(guessText(stop, 2)).toBe(`${asked} You were right: ${is}`)
  expect(guessText(stop, 'skip')).toBe('')
})

import * as fc from 'fast-check'
import jsQR from 'jsqr'
import { describe, expect, test } from 'vitest'
import { scenarioIds } from '../../content/scenario-registry.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { Run } from '../../runtime/run.ts'
import { addOp } from '../scenario-editor/edits/workload.ts'
import { linkWith } from '../share/linkTo.ts'
import { openPreset } from '../../ui/state/workspace.ts'
import { addressBytesMax, codeOf, pathOf, type Modules } from './code.ts'
import { fresh } from '../scenario-editor/begin.ts'

const HOST = 'https://somebody.example.org/faultline/at/'
const letters = fc.constantFrom('A', 'b', '0', '9', '_', '-', '#', '/', ':', '.')

/** What a camera makes of it, from a picture with so many pixels a module. */
function decode(modules: Modules, scale = 3) {
  const size = modules.length * scale
  const pixels = new Uint8ClampedArray(4 * size * size)
  for (let place = 0; place < size * size; place++) {
    const isDark = modules[Math.floor(place / size / scale)]?.[Math.floor((place % size) / scale)]
    pixels.fill(isDark ? 0 : 255, 4 * place, 4 * place + 3)
  }
  return jsQR(pixels, size, size)
}

describe('a camera reads the address in a QR code', () => {
  test('whatever the address, up to the longest', () => {
    const addresses = fc
      .string({ unit: letters, minLength: 1, maxLength: addressBytesMax - 1 })
      .map((text) => `${text}a`)
    fc.assert(
      fc.property(addresses, (address) => {
        const code = codeOf(address)
        expect(code && decode(code)?.data).toBe(address)
      }),
      { numRuns: 60, seed: 1 },
    )
  })

  test('the longest needs version 12, and one byte more is too long', () => {
    const longest = HOST.padEnd(addressBytesMax, 'a')
    const code = codeOf(longest)
    expect(code && decode(code)).toMatchObject({ version: 12, data: longest })
    expect(codeOf(`${longest}a`)).toBeUndefined()
    expect(codeOf('ä'.repeat(184))).toBeUndefined()
  })
})

test('the path fills the dark modules and no others', () => {
  const rows = ['#..##', '.....', '#####', '.#.#.']
  const modules: Modules = rows.map((row) => Array.from(row, (sign) => sign === '#'))
  expect(pathOf(modules)).toBe('M0 0h1v1H0zM3 0h2v1H3zM0 2h5v1H0zM1 3h1v1H1zM3 3h1v1H3z')
})

test('a cluster of one’s own has one, with three stops, a question and two faults', async () => {
  const raft = await loadProtocol('raft')
  const origin = addOp(fresh(raft).scenario, raft)
  const player = createPlayer({ run: Run.create(origin, raft), at: 500_000 })
  player.intervene({ do: 'cut', from: 'n1', to: 'n3' }, { do: 'cut', from: 'n2', to: 'n3' })
  player.seek(691_001)
  player.intervene({ do: 'heal' })
  player.annotate({
    stops: [
      { when: 191.412, say: 'Two of three have voted for S3: it leads.' },
      {
        when: 660.595,
        say: 'S3 is cut off, and Ana’s write is only there.',
        ask: 'What will become of it?',
        options: [{ say: 'S3 keeps it' }, { say: 'S1 takes it over' }, { say: 'It is gone', right: true }],
        because: 'No majority has stored it.',
      },
      { when: 1511.568, say: 'S3 follows again and has erased the write. Ana has no answer.' },
    ],
  })
  player.seekToStart()
  const link = await linkWith('K7QX', { origin, isPreset: false, protocol: raft, player })
  expect(codeOf(`${HOST}${link}`)).toBeDefined()
})

describe('every scenario has a code for the last row, at any moment, with a few faults of one’s own', () => {
  test.each(scenarioIds)('%s', async (id) => {
    for (const share of [0.2, 0.8]) {
      const work = await openPreset(id)
      const { player } = work
      const { endsAt, nodes } = player.run().plan
      player.seek(Math.round(share * endsAt))
      const [first, second] = nodes
      if (!first || !second) throw new Error('a scenario has nodes')
      player.intervene({ do: 'crash', node: first.id })
      player.intervene({ do: 'cut', from: second.id, to: first.id })
      expect(codeOf(`${HOST}${await linkWith('K7QX', work)}`)).toBeDefined()
    }
  })
})

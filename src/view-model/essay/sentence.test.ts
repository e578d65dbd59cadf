import { describe, expect, test } from 'vitest'
import { chapters } from './chapters.ts'
import type { Figure, Setting } from './figure.ts'
import { groundOf } from './open.ts'
import { atOnce } from './play.ts'
import { readEssay } from './parser/read-essay.ts'
import { holds, worded } from './templates.ts'
import { dialText } from './setting.ts'
import { tableOf } from './table.ts'
import { Reader } from './testing/reader.ts'

async function figureOf(chapter: number, name: string): Promise<Figure> {
  const { figures } = readEssay((await chapters[chapter - 1]?.markdown()) ?? '').essay
  return figures.find((each) => each.name === name) as Figure
}

async function before(chapter: number, name: string, setting?: Setting): Promise<Reader> {
  const figure = await figureOf(chapter, name)
  return Reader.of(figure, await groundOf(figure), setting)
}

describe('the words of a sentence', () => {
  test.each([
    ['**{x} hours** in all.', 1679.6, '1,680 hours', ' in all.'],
    ['**{x} in the account.**', -60, '−60 in the account.', ''],
    ['**After {x:time}.**', 4905, 'After 4.9 s.', ''],
    ['**{x|One change is|# changes are} gone.**', 1, 'One change is gone.', ''],
    ['**{x|One change is|# changes are} gone.** {x|It|#} of them.', 6, 'Six changes are gone.', ' Six of them.'],
    ['**Chi was sent**, {x|once|# times}.', 2, 'Chi was sent', ', two times.'],
    ['Gone: {x|one|# of them}.', 29, '', 'Gone: 29 of them.'],
  ])('%s with %d', (say, value, lead, rest) => {
    expect(worded({ if: [], say }, () => value)).toEqual({ lead, rest })
  })

  test('where there is nothing to measure, it is not said', () => {
    expect(holds({ if: [], say: 'After {x} ms.' }, () => null)).toBe(false)
    expect(holds({ if: [{ measure: 'x', max: 0 }], say: 'None.' }, () => null)).toBe(false)
  })

  test('a number that is dragged keeps the unit and the decimals that the prose gave it', async () => {
    const figure = { ...(await figureOf(4, 'dinner')), written: { s: '0.0 s', ms: '30 ms', rough: '5 s' } }
    const texts = [dialText(figure, 's', 2000), dialText(figure, 'ms', 1500), dialText(figure, 'rough', 6500)]
    expect(texts).toEqual(['2.0 s', '1,500 ms', '6.5 s'])
  })
})

describe('a live figure speaks of what is so now', () => {
  test('once the line is mended, Chi no longer walks to an old gate', async () => {
    const cut = (await before(8, 'board')).waits(500).does('cut').waits(1000)
    expect(cut.sentence).toBe('Chi walks to gate 3. Ana has moved the flight to gate 8.')
    expect(cut.does('mend').waits(500).sentence).toBe('The line is back. Chi was sent to an old gate four times.')
  })

  test('two leaders are told before anything is lost', async () => {
    const cut = (await before(5, 'line')).waits(1000).does('cut').waits(1500)
    expect(cut.sentence).toBe('Two servers lead. Six changes that were called saved are in danger.')
  })

  test('lost bookings are told also where two that took over in the same instant both go on leading', async () => {
    const mended = (await before(6, 'hall')).waits(100).does('cut').waits(1500).does('mend').waits(1000)
    expect([mended.count('now.leaders'), mended.sentence]).toEqual([2, expect.stringMatching(/bookings are gone/)])
  })

  test('it counts from the last act: what Ana paid twice before is not said of her next purchase', async () => {
    const twice = (await before(2, 'silence')).waits(1000).does('answer').waits(2000)
    expect(twice.sentence).toMatch(/^Ana has paid twice/)
    expect(twice.does('request').waits(2000).sentence).toMatch(/^Ana has paid once/)
  })
})

describe('after a touch of the reader’s own', () => {
  test('a touch that is one of the figure’s acts is taken for it', async () => {
    const killed = (await before(5, 'well')).waits(1000).does({ node: 'n1', do: 'crash' }).waits(1500)
    expect(killed.sentence).toMatch(/^S1 is dead, and the thesis is not/)
  })

  test('so is a crack that parts the same nodes, wherever it was drawn', async () => {
    const sides = [
      ['c3', 'n3'],
      ['n2', 'c1', 'n1'],
    ]
    const cut = (await before(8, 'board')).waits(500).does({
      do: 'partition',
      sides,
      along: [
        [60, 0],
        [70, 100],
      ],
    })
    expect(cut.waits(1000).sentence).toMatch(/^Chi walks to gate 3/)
  })

  test('a sentence that was written for another run gives way to what the lab says', async () => {
    const killed = (await before(5, 'well')).waits(1000).does({ do: 'crash', node: 'n2' }).waits(500)
    expect(killed.sentence).toMatch(/^You killed S2\. /)
  })

  test('which calls whoever leads as the chapter does', async () => {
    const killed = (await before(6, 'hall')).waits(100).does({ do: 'crash', node: 'n1' }).waits(1500)
    expect(killed.sentence).toMatch(/^You killed S1\. .* is leader/)
  })

  test('one that holds anyhow is still said', async () => {
    const stopped = (await before(1, 'lines')).waits(500).does({ do: 'crash', node: 'app2' }).waits(1500)
    expect(stopped.sentence).toBe('Ana gets her pages, though one machine is down.')
  })
})

test('a figure over many runs has a sentence for each setting; a time that is not over has no mean', async () => {
  const lots = await figureOf(6, 'lots')
  const longest = { sets: ['knobs.electionTimeoutMs.1'], adds: [], from: 100, to: 300, by: 200 }
  const says = [
    { if: [], say: '{mean.leaderlessMs:time}' },
    { if: [], say: 'They collide in {runs.splitVotes}.' },
  ]
  const figure = { ...lots, over: 3, numbers: { longest }, says }
  expect(atOnce(tableOf(figure, await groundOf(figure)))).toEqual({
    'longest=100': { lead: '', rest: 'They collide in 3.' },
    'longest=300': { lead: '', rest: expect.stringMatching(/^1\d\d ms$/) },
  })
})

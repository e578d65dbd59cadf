import { expect, test } from 'vitest'
import { getItemContent } from '../../../core/engine/visuals.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { momentAtMs, runDefaultScenario } from '../../../view-model/narration/testing/sample-runs.ts'
import { cellText } from './Replicated.tsx'
import { replicatedAt, type Replicated } from './matrices.ts'
import type { Matrix } from './matrix.ts'

const run = runDefaultScenario()
const seen = (ms: number) => {
  const moment = momentAtMs(run, ms)
  return replicatedAt({
    run: () => run,
    getState: () => ({ moment }),
    session: () => ({ answers: new Map(), narration: 'none' }),
    world: () => run.timeline.worldAt(moment),
  } as unknown as Player)
}
const placeOf = ({ places }: Replicated, title: string) => places.find((place) => place.title === title)
const texts = (place: Matrix | undefined) =>
  place?.rows.map(({ cells }) => cells.map((cell) => (cell ? getItemContent(cell) : '')).join(' | '))

test('E3: what S1 alone has is at risk while its store differs, and lost once it is set aside', () => {
  const risky = seen(8000)
  expect(risky.places.map(({ title }) => title)).toEqual(['Log', 'Store'])
  const [log, store] = [placeOf(risky, 'Log'), placeOf(risky, 'Store')]
  expect(texts(log)).toEqual([
    'x = 1 · epoch 1 | x = 2 · epoch 1 | ',
    'x = 1 · epoch 1 | · epoch 2 | x = 7 · epoch 2',
    'x = 1 · epoch 1 | · epoch 2 | x = 7 · epoch 2',
  ])
  expect(log?.columns.map(({ differs }) => differs)).toEqual([false, true, false])
  expect(texts(store)).toEqual(['2', '7', '7'])
  expect(store?.columns).toEqual([{ name: 'x', differs: true, isHeld: true }])
  const cell = log?.rows[0]?.cells[1]
  expect(cell && cellText(cell, risky.dangers, (id) => id)).toBe(
    'Entry 2: x = 2, of epoch 1; stored, not known to be committed. It was acknowledged, and is at risk.',
  )

  const lost = seen(12_000)
  expect(texts(placeOf(lost, 'Store'))).toEqual(['7', '7', '7'])
  expect(placeOf(lost, 'Store')?.columns[0]?.differs).toBe(false)
  const [aside] = placeOf(lost, 'Rollback file, read by nobody')?.rows[0]?.cells ?? []
  expect(aside && cellText(aside, lost.dangers, (id) => id)).toMatch(/^x = 2, .* acknowledged, and is lost\.$/)
})

test('servers stand by name, with their term', () => {
  expect(seen(8000).nodes).toEqual([
    { id: 'n1', name: 'S1', standing: 'term 1' },
    { id: 'n2', name: 'S2', standing: 'term 2' },
    { id: 'n3', name: 'S3', standing: 'term 2' },
  ])
})

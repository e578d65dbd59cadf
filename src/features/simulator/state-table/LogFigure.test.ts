import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { LogFigure } from './LogFigure.tsx'
import type { StateTableModel } from './table-model.ts'

it('does not give a legend’s swatch the color of a term', () => {
  const cell = { text: 'x=1', detail: 'term 2', status: 'confirmed', epoch: 2 } as const
  const table: StateTableModel = {
    title: 'Logs',
    isLog: true,
    columns: [],
    rows: [{ label: 'S1', cells: [cell] }],
    legend: [['confirmed', 'committed']],
    footnote: '',
  }
  expect(renderToStaticMarkup(createElement(LogFigure, { table }))).toContain('var(--muted)"></span>committed')
})

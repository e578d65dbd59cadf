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

it.each([150, 400])('explains the number in a narrow cell only while there is one, at a height of %i px', (height) => {
  const getLegend = (length: number) => {
    const cells = Array.from({ length }, () => ({ text: 'x=1', detail: 'ballot 4', epoch: 4 }))
    const table: StateTableModel = {
      title: 'Slots',
      isLog: true,
      columns: cells.map((_, i) => ({ label: String(i + 1), isSeries: true })),
      rows: ['S1', 'S2', 'S3'].map((label) => ({ label, cells })),
      legend: [],
      footnote: '',
    }
    const html = renderToStaticMarkup(createElement(LogFigure, { table, size: { width: 365, height, smallPx: 13 } }))
    return html.slice(html.indexOf('log-legend'))
  }
  expect(getLegend(12)).toContain('>b4</span>ballot 4')
  expect(getLegend(3)).not.toContain('>b4<')
})

it('leaves room for a third line of the legend if an entry had no effect', () => {
  const getRowHeight = (status: 'confirmed' | 'out') => {
    const table: StateTableModel = {
      title: 'Logs',
      isLog: true,
      columns: [{ label: '1', isSeries: true }],
      rows: [{ label: 'S1', cells: [{ text: 'x=1', status }] }],
      legend: [[status, '']],
      footnote: '',
    }
    const size = { width: 366, height: 85, smallPx: 13 }
    return Number(/height:calc\(([\d.]+)/.exec(renderToStaticMarkup(createElement(LogFigure, { table, size })))?.[1])
  }
  expect(getRowHeight('confirmed') - getRowHeight('out')).toBeGreaterThan(10)
})

import fc from 'fast-check'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { parseLecture } from '../../../../runtime/lecture/schema.ts'
import { decodeLectureLink, encodeLectureLink, toAudienceLecture } from '../../../../runtime/link/lecture-link.ts'
import { MarkdownText } from '../../../course/essays/components/MarkdownText.tsx'

const slide = { kind: 'text', title: 'Quorums', text: '- R + W > N\n- Größe ≥ 2' }
const parse = (part: object) => parseLecture({ lecture: 1, title: '', parts: [part] })
const render = (text: string) => renderToStaticMarkup(createElement(MarkdownText, { text, keepsLineBreaks: true }))

test('the audience link has the slide but not its note', () => {
  const link = encodeLectureLink(toAudienceLecture(parse({ slide, note: 'Secret', minutes: 3 })))
  expect(decodeLectureLink(link).parts).toEqual([{ slide }])
})

test.each([
  [{ slide, scenario: 'A1' }, /both slide and scenario/],
  [{ slide: { ...slide, kind: 'video' } }, /title or text/],
  [{ slide: { ...slide, text: 'x'.repeat(601) } }, /at most 600 characters/],
  [{ slide: { ...slide, text: 'x\n'.repeat(13) } }, /at most 12 lines/],
])('rejects an invalid slide (%#)', (part, message) => expect(() => parse(part)).toThrow(message))

test('renders lists, emphasis and code, and shows HTML as typed', () => {
  expect(render('- *a* `b<c`\n  - List<T>')).toContain(
    '<ul><li><p><em>a</em> <code translate="no">b&lt;c</code></p><ul><li><p>List&lt;T&gt;</p></li></ul></li></ul>',
  )
})

test('never renders a script, an image or a link that is not a web address', () => {
  const pieces = ['<script>', '<img src=x onerror=f()>', '![a](https://a.example/b)', '[a](javascript:f())', '&lt;']
  const piece = fc.constantFrom(
    ...pieces,
    '*',
    '**',
    '`',
    '```',
    '\n',
    '\n\n',
    '- ',
    '- [ ] ',
    '> ',
    '# ',
    '|',
    ' ',
    'a',
  )
  fc.assert(
    fc.property(fc.array(piece, { maxLength: 30 }), (parts) => {
      expect(render(parts.join(''))).not.toMatch(/<(?:script|img|input)|href="(?!https:)/)
    }),
  )
})

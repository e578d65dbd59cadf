import { expect, test } from 'vitest'
import { findShareLinks } from './pasted-links.ts'
import corpus from './parcels.json' with { type: 'json' }

const [first = '', second = ''] = corpus.runs.map(({ link }) => link)
const site = 'https://lab.example/faultline/'

test.each<[string, string, readonly string[]]>([
  ['finds links in a list', `${first}\n${site}${second}\n`, [first, second]],
  ['finds links in a CSV table', `Ana,"${site}${first}",7\nBen;${site}${second};8`, [first, second]],
  ['finds a link inside another URL', `https://safe.example/?url=${site}%23${first.slice(1)}&data=05%7C1`, [first]],
  ['finds links in a sentence', `I think (${site}${first}). *${second}*, _${first}_`, [first, second, first]],
  [
    'rejoins a link that a quoted mail wrapped',
    `> ${site}${second.slice(0, 40)}\n> ${second.slice(40, 70)}\n> ${second.slice(70)}\n> Ben`,
    [second],
  ],
  [
    'rejoins a link with a quoted-printable line break',
    `${site}${second.slice(0, 50)}=\r\n${second.slice(50)}\r\n`,
    [second],
  ],
  ['finds a hyperlink in HTML only once', `<a href="${site}${first}">${site}${first}</a>`, [first]],
  ['finds the same link on two lines twice', `${first}\n${first}`, [first, first]],
  [
    'finds a truncated link and the valid link after it',
    `${second.slice(0, 30)}\n\n${first}`,
    [second.slice(0, 30), first],
  ],
  ['ignores a hex colour and a Markdown heading', 'color: #FFFFFF; # Homework', []],
])('%s', (_, text, links) => {
  expect(findShareLinks(text).map(({ link }) => link)).toEqual(links)
})

test('returns the text next to each link as its label, even for a truncated link', () => {
  const table = `Ana Petrova;${site}${first}\nBen;"${second.slice(0, 30)}";late\n${first}`
  expect(findShareLinks(table).map(({ label }) => label)).toEqual(['Ana Petrova', 'Ben late', ''])
  expect(findShareLinks(`Ana;${first};Ben;${second}`).map(({ label }) => label)).toEqual(['Ana', 'Ben'])
})

// With backtracking, texts of this length would take hours.
test('does not hang on very long and pathological texts', () => {
  const texts = [
    'x'.repeat(2_000_000) + first,
    `${'x'.repeat(2_000_000)} ${first}`,
    `${site}${second.slice(0, 14)}`.repeat(20_000),
    `Anna\t${site}${second.slice(0, 40)}\n`.repeat(10_000),
    `#A${'-'.repeat(2_000_000)}x`,
    `#CABC${'A'.repeat(70)}\n`.padEnd(150_000, `${'A'.repeat(70)}\n`),
  ]
  for (const text of texts) expect(() => findShareLinks(text)).not.toThrow()
})

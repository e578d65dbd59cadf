import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { parseEssay } from '#course/essays/parser/essay.ts'
import { EssayProse } from './EssayProse.tsx'

function renderLink(url: string): string {
  const { essay } = parseEssay(`# A\n\nB?\n\nSee [good.example\u202E](${url}) for more.\n`)
  const blocks = essay.sections.flatMap((section) => section.blocks)
  return renderToStaticMarkup(createElement(EssayProse, { blocks }))
}

test.each([
  ['https://evil.example/good.example', 'evil.example'],
  ['https://good.example@evil.example', 'evil.example'],
  ['https://good.example:443@evil.example:8443/', 'evil.example:8443'],
  ['https://evil.example#@good.example', 'evil.example'],
  ['https://\u0430pple.com', 'xn--pple-43d.com'],
  ['http://0x7f.1', '127.0.0.1'],
])('a link to %s shows the host %s', (url, host) => {
  expect(/<\/a> \(<bdi dir="ltr"[^>]*>(.*?)<\/bdi>\)/.exec(renderLink(url))?.[1]).toBe(host)
})

test.each(['//evil.example', '/\\evil.example', 'https:evil.example', 'https:///evil.example', 'https://a%b'])(
  'a link to %s is rejected',
  (url) => {
    expect(() => renderLink(url)).toThrow(`the link target “${url}” is invalid`)
  },
)

import { describe, expect, test } from 'vitest'
import { buildEmbedUrl } from './EmbedSection.tsx'
import { buildEmbedSnippet } from './snippet.ts'

describe('embed code', () => {
  const defaults = { hasControls: true, shouldAutoplay: false, theme: '' } as const

  test('puts only non-default options in the URL', () => {
    expect(buildEmbedUrl('https://a.example/lab/', '#Axyz', defaults)).toBe('https://a.example/lab/?embed=1#Axyz')
    const custom = { hasControls: false, shouldAutoplay: true, theme: 'dark' } as const
    expect(buildEmbedUrl('https://a.example/', '#Axyz', custom)).toBe(
      'https://a.example/?embed=1&controls=0&autoplay=1&theme=dark#Axyz',
    )
  })

  test('escapes the URL and title attributes', () => {
    const code = buildEmbedSnippet('https://a.example/?embed=1&theme=dark#A', '"><script>alert(1)</script>')
    expect(code).toContain('src="https://a.example/?embed=1&amp;theme=dark#A"')
    expect(code).toContain('title="&quot;&gt;&lt;script&gt;alert(1)&lt;/script&gt;"')
    expect(code).not.toContain('<script')
  })
})

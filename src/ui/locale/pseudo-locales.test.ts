import { afterEach, describe, expect, it } from 'vitest'
import { defineStrings, englishLocale, setLocale, translate } from '../../lib/i18n.ts'
import { longPseudoLocale, rtlPseudoLocale } from './pseudo-locales.ts'

afterEach(() => setLocale(englishLocale))

const strings = defineStrings('test', { play: 'Play', began: 'Run {run} began at {time}' })

describe('pseudo-locales', () => {
  it('en-XA doubles the length and still fills in placeholders', () => {
    setLocale(longPseudoLocale)
    const text = strings.began({ run: 'B', time: '2.00 s' })
    expect(text).toContain('B')
    expect(text).toContain('2.00 s')
    expect(text.length).toBeGreaterThan(2 * 'Run  began at '.length)
    expect(text).not.toMatch(/[{}]/)
  })

  it('ar-XB wraps text in a right-to-left override', () => {
    setLocale(rtlPseudoLocale)
    expect(strings.play()).toBe('\u202ePlay\u202c')
    expect(translate('The write is lost.')).toBe('\u202eThe write is lost.\u202c')
  })
})

import { afterEach, describe, expect, expectTypeOf, it } from 'vitest'
import { defineStrings, englishLocale, setLocale } from './i18n.ts'

afterEach(() => setLocale(englishLocale))

const strings = defineStrings('test', {
  play: 'Play',
  began: 'Run {run} began at {time}',
  lost: { one: '{count} write is lost on {node}', other: '{count} writes are lost on {node}' },
})

describe('defineStrings', () => {
  it('fills in named placeholders', () => {
    expect(strings.play()).toBe('Play')
    expect(strings.began({ run: 'B', time: '2.00 s' })).toBe('Run B began at 2.00 s')
  })

  it('selects the singular or plural form by count', () => {
    expect(strings.lost({ count: 1, node: 'S1' })).toBe('1 write is lost on S1')
    expect(strings.lost({ count: 0, node: 'S1' })).toBe('0 writes are lost on S1')
  })

  it('infers the required placeholders in the parameter type', () => {
    expectTypeOf(strings.play).parameters.toEqualTypeOf<[]>()
    expectTypeOf(strings.began).parameter(0).toEqualTypeOf<Readonly<Record<'run' | 'time', string | number>>>()
    expectTypeOf(strings.lost).parameter(0).toEqualTypeOf<Readonly<Record<'count' | 'node', string | number>>>()
  })

  it('uses a new locale immediately and falls back to English for missing templates', () => {
    setLocale({
      ...englishLocale,
      lang: 'de',
      template: (namespace, key, source) =>
        namespace === 'test' && key === 'began' ? 'Um {time}: Lauf {run}' : source,
    })
    expect(strings.began({ run: 'B', time: '2,00 s' })).toBe('Um 2,00 s: Lauf B')
    expect(strings.play()).toBe('Play')
  })
})

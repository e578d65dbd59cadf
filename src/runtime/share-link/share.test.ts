import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../core/engine/scenario.ts'
import { counterProtocol, counterScenario } from '../../core/engine/testing/counter-protocol.ts'
import { LinkError } from './error.ts'
import type { Edits } from './edits.ts'
import { encodeLink } from './link.ts'
import { bringsWords, linkLengthMax, makeLink, openLink, type OpenedRun, type SharedRun } from './share.ts'

const origin: Scenario = counterScenario({
  script: [
    { atMs: 400, do: 'crash', node: 'n2' },
    { atMs: 600, do: 'restart', node: 'n2' },
  ],
  variants: [{ id: 'slow', title: 'Slow', patch: { knobs: { beatMs: [80, 80] } }, expect: [] }],
})
const catalog = {
  ids: ['T1'],
  loadScenario: () => Promise.resolve(origin),
  protocolOf: () => Promise.resolve(counterProtocol),
}
const { variants: _, ...bare } = origin
const run: SharedRun = {
  origin,
  isPreset: true,
  variant: 'slow',
  scenario: {
    ...bare,
    question: 'Slow',
    knobs: { beatMs: [80, 80] },
    script: [...origin.script, { atMs: 700.123, do: 'cut', from: 'n1', to: 'n3' }],
  },
  moment: { at: 701_000, steps: 2 },
  protocolVersion: 2,
  checksum: 'K7QX',
}
const roundTrip = (shared: SharedRun) => openLink(makeLink(shared, counterProtocol), catalog)
const opened = ({ protocolVersion, checksum, ...rest }: SharedRun, isEdited: boolean): OpenedRun => ({
  ...rest,
  told: { ...rest.scenario, script: origin.script },
  isEdited,
  shared: { protocolVersion, checksum },
})

describe('a run comes out of its link as it went in', () => {
  test('a preset with its variant and edits', async () => {
    expect(await roundTrip(run)).toEqual(opened(run, true))
  })

  test('a run of a file: the file goes along', async () => {
    const fromFile = {
      ...run,
      isPreset: false,
      origin: { ...origin, id: 'mine' },
      scenario: { ...run.scenario, id: 'mine' },
    }
    expect(await roundTrip(fromFile)).toEqual(opened(fromFile, true))
  })

  test('a preset as it is', async () => {
    const plain = { ...run, scenario: { ...run.scenario, script: origin.script } }
    expect(await roundTrip(plain)).toEqual(opened(plain, false))
  })

  test('a run that has grown beyond its preset becomes a scenario of its own', async () => {
    const scenario = { ...run.scenario, nodes: 4 }
    const { variant: __, ...rest } = run
    const own = { ...rest, origin: scenario, scenario, isPreset: false }
    expect(await roundTrip({ ...run, scenario })).toEqual({ ...opened(own, false), told: scenario })
  })

  test('with version 1 of a protocol its characters meant something else: there is nothing to compare', async () => {
    const { shared: _shared, ...rest } = opened(run, true)
    expect(await roundTrip({ ...run, protocolVersion: 1 })).toStrictEqual(rest)
  })
})

test('other words make it no other run; whatever else is changed does', async () => {
  const isEdited = async (edits: Edits) => {
    const link = encodeLink({ base: { preset: 'T1' }, edits, protocolVersion: 1, checksum: 'K7QX' })
    return (await openLink(link, catalog)).isEdited
  }
  expect(await isEdited({})).toBe(false)
  expect(await isEdited({ title: 'My lecture', stops: [{ when: 1, say: 'Watch' }] })).toBe(false)
  expect(await isEdited({ title: 'My lecture', seed: 9 })).toBe(true)
})

test('a scenario of its own fits in a link', () => {
  expect(makeLink({ ...run, isPreset: false }, counterProtocol).length).toBeLessThan(linkLengthMax / 3)
})

describe('a good link that this program cannot play is answered in words', () => {
  const shared = { protocolVersion: 1, checksum: 'K7QX' }
  const complaint = (document: Parameters<typeof encodeLink>[0]) =>
    openLink(encodeLink(document), catalog).then(
      () => 'none',
      (error: unknown) => (error instanceof LinkError ? error.what : Promise.reject(error as Error)),
    )

  test('a scenario that is not there', async () => {
    expect(await complaint({ base: { preset: 'Q7' }, edits: {}, ...shared })).toBe(
      'The link names a scenario that this program does not have: "Q7".',
    )
  })

  test('a variant that is not there', async () => {
    expect(await complaint({ base: { preset: 'T1' }, variant: 'fast', edits: {}, ...shared })).toBe(
      'The link holds a run that this program cannot play. At variant it has "fast"; ' +
        "expected one of T1's variants: slow.",
    )
  })

  test('a node that the scenario never had', async () => {
    const added = [{ atMs: 5, do: 'crash', node: 'n9' } as const]
    expect(await complaint({ base: { preset: 'T1' }, edits: { script: { removed: [], added } }, ...shared })).toMatch(
      /At script\[0\]\.node it has the unknown node "n9"/,
    )
  })

  test('a knob that has another range', async () => {
    const knobs = { beatMs: [1, 99_999] }
    expect(await complaint({ base: { preset: 'T1' }, edits: { knobs }, ...shared })).toMatch(
      /At knobs\.beatMs it has \[1,99999\]/,
    )
  })
})

describe('whose words a link brings', () => {
  const beats = [{ atMs: 100, say: 'n2 counts.' }]
  const story = { ...origin, beats }
  const { variant: _slow, ...plain } = run
  const { variants: _none, ...bareStory } = story
  const opens = (scenario: SharedRun['scenario']) =>
    openLink(makeLink({ ...plain, isPreset: false, origin: story, scenario }, counterProtocol), catalog)
  const acted = { ...bareStory, script: run.scenario.script }

  test('an attempt that asks nothing is a run that was acted upon: the story’s words are not its own', async () => {
    const { told, scenario } = await opens({ ...acted, stops: [] })
    expect(told.script).toEqual(origin.script)
    expect(scenario.script).not.toEqual(told.script)
  })

  test('whoever writes stops for a run of their own has not written the story’s sentences', async () => {
    const { told, scenario } = await opens({ ...acted, stops: [{ when: 800, say: 'n3 hears nothing.' }] })
    expect([scenario.beats, told.beats]).toEqual([undefined, undefined])
    expect(told.script).toEqual(scenario.script)
  })

  test('another title or stop is its sender’s; what was done, set otherwise or taken away says nothing new', async () => {
    const stops = [
      { when: 100, say: 'n1 counts.' },
      { when: 500, say: 'n2 is down.', ask: 'Since when?' },
    ]
    const library = { ...catalog, loadScenario: () => Promise.resolve({ ...origin, stops }) }
    const brings = async (edits: Edits, variant?: string) => {
      const base = { base: { preset: 'T1' }, ...(variant !== undefined && { variant }) }
      const link = encodeLink({ ...base, edits, protocolVersion: 1, checksum: 'K7QX' })
      return bringsWords(await openLink(link, library))
    }
    expect(await brings({})).toBe(false)
    expect(await brings({}, 'slow')).toBe(false)
    expect(await brings({ seed: 9, script: { whole: [] }, stops: stops.slice(1) })).toBe(false)
    expect(await brings({ title: 'Your session has expired' })).toBe(true)
    expect(await brings({ stops: [{ when: 100, say: 'Sign in again.' }] })).toBe(true)
    const asks = (key: string) => ({ atMs: 10, do: 'op', client: 'c1', op: 'add', key, value: 1 }) as const
    expect(await brings({ script: { removed: [], added: [asks('total')] } })).toBe(false)
    expect(await brings({ script: { removed: [], added: [asks('Your session has expired')] } })).toBe(true)
    expect(bringsWords(await opens(acted))).toBe(true)
  })

  test('that somebody has played on past its end is known, whoever wrote its stops', async () => {
    for (const stops of [[], [{ when: 800, say: 'n3 hears nothing.' }]]) {
      const { told, scenario } = await opens({ ...acted, endMs: 2 * origin.endMs, stops })
      expect([scenario.endMs, told.endMs]).toEqual([2 * origin.endMs, origin.endMs])
    }
  })
})

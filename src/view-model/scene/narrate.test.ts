import { describe as suite, expect, test } from 'vitest'
import { microsToMs } from '../../core/engine/protocol.ts'
import { interventionKinds, type Intervention } from '../../core/engine/interventions.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { createPlan, type Plan } from '../../core/engine/plan.ts'
import { Timeline } from '../../core/engine/timeline.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { protocol as channel } from '../../content/protocols/message-delivery/protocol.ts'
import { protocol as lockService } from '../../content/protocols/lock-service/protocol.ts'
import { protocol } from '../../content/protocols/primary-backup/protocol.ts'
import { scenario as b1 } from '../../content/scenarios/b1-message-loss-and-sequence-numbers.ts'
import { scenario as b6 } from '../../content/scenarios/b6-fallacies-of-distributed-computing.ts'
import { scenario as e11 } from '../../content/scenarios/e11-locks-and-fencing-tokens.ts'
import { scenario } from '../../content/scenarios/e3-write-concern.ts'
import { listOf, timeText } from './display-names.ts'
import { answerText, quoted, requestText, stepsText, valueText } from './requests.ts'
import { describeIntervention, knobText } from './intervention-labels.ts'
import { forPeople, isTold, narrate } from './narrate.ts'
import { durationText, offsetText } from './units.ts'

const planOf = (script?: readonly Intervention[]): Plan => {
  const opening = applyVariant(scenario, 'opening')
  return createPlan(script ? { ...opening, script: [...script] } : opening, protocol)
}

function play(plan: Plan): { readonly plan: Plan; readonly trace: readonly TraceEvent[] } {
  const timeline = new Timeline(plan, [])
  timeline.advanceTo(plan.endsAt)
  return { plan, trace: timeline.trace }
}

const told = (story: ReturnType<typeof play>) =>
  story.trace.filter(isTold).map((event) => `${microsToMs(event.at)} ${narrate(event, story)}`)

suite('what is told of a run', () => {
  test('E3’s opening reads as a story, with names and without ids', () => {
    const story = told(play(planOf()))
    expect(story.slice(0, 4)).toEqual([
      '1100 Ana is told that x = 1 is done.',
      '3050 The network splits: S1 and Ana on one side, S2, S3 and Ben on the other.',
      expect.stringMatching(/^\d+(\.\d+)? S2 did not hear from S1 for 1.56 s, so it asks whether/),
      '4300 Ana is told that x = 2 is done.',
    ])
    expect(story.join(' ')).not.toMatch(/\b[nc]\d\b/)
    expect(story.join(' ')).not.toMatch(/[{}]/)
  })

  test('E11: what a clock that runs fast has measured is told as its own time, and only then', () => {
    const sends = (atMs: number, driftPpm: number) => {
      const drift = { atMs, do: 'drift', node: 'c1', driftPpm } as const
      const story = play(createPlan({ ...e11, script: [drift, ...e11.script] }, lockService))
      return told(story).filter((each) => /Locks lends it to Ana|does not look at its lease/.test(each))
    }
    expect(sends(1008, 100_000)).toEqual([
      '45 The lock on file is free, so Locks lends it to Ana for 10 s, with token 33.',
      expect.stringMatching(/goes out 7.51 s after the lease ran out. Times are by Ana’s own clock.$/),
    ])
    expect(sends(16_050, 100_000).join(' ')).not.toContain('own clock')
  })

  test('a line that was carried out is told as what happened, never as an order', () => {
    const story = play(
      planOf([
        { atMs: 100, do: 'skew', node: 'n1', offsetMs: 5000 },
        { atMs: 200, do: 'skew', node: '@leader', offsetMs: -250 },
        { atMs: 300, do: 'drift', node: 'n2', driftPpm: -100 },
        { atMs: 400, do: 'slow', node: 'n2', delayMs: 5 },
        { atMs: 500, do: 'drop', from: 'n1', to: 'n2', type: 'ship' },
        { atMs: 600, do: 'cut', from: 'n1', to: 'n3', type: 'shipAck' },
        { atMs: 700, do: 'lossy', from: 'n1', to: 'n2', pct: 30, oneWay: true },
        { atMs: 800, do: 'slowLink', from: 'n1', to: 'n2', delayMs: 1500 },
        { atMs: 900, do: 'bandwidth', from: 'n1', to: 'n2', kbps: 64 },
        { atMs: 9000, do: 'set', rule: 'fencing', on: false },
        { atMs: 9100, do: 'remove', node: 'n3' },
      ]),
    )
    const lines = story.trace.filter(({ kind }) => kind === 'script')
    expect(lines.map((event) => narrate(event, story))).toMatchInlineSnapshot(`
      [
        "S1’s clock is set 5 s ahead.",
        "S1’s clock is set 250 ms behind.",
        "S2’s clock now runs slow, by 100 ppm.",
        "S2 now takes 5 ms longer than usual for every event.",
        "Messages “ship ack” between S1 and S3 no longer get through.",
        "Messages from S1 to S2 are now lost with a chance of 30 %.",
        "Messages between S1 and S2 now take 1.5 s longer than usual.",
        "The message “ship” from S1 to S2 is dropped.",
        "The link between S1 and S2 now carries 64 kbit/s.",
        "Switched off: Messages of an old term are refused.",
        "S3 is removed.",
      ]
    `)
  })

  test('every kind of event has a sentence', () => {
    const crash = play(
      planOf([
        { atMs: 800, do: 'crash', node: 'n3' },
        { atMs: 900, do: 'timeout', node: 'n1', timer: 'heartbeat' },
        { atMs: 1200, do: 'drop', from: 'n1', to: 'n2' },
        { atMs: 1500, do: 'restart', node: 'n3' },
        { atMs: 2000, do: 'diskFull', node: 'n1', on: true },
        { atMs: 2500, do: 'lossy', from: 'n1', to: 'n2', pct: 100 },
        { atMs: 4000, do: 'partition', sides: [['n1'], ['n2', 'n3', 'c1', 'c2']] },
        { atMs: 5000, do: 'drop', from: 'n1', to: 'n2', type: 'nothing', sentAtMs: 4999 },
      ]),
    )
    const kinds = new Set(crash.trace.map(({ kind }) => kind))
    expect([...kinds].toSorted()).toEqual([
      'call',
      'deliver',
      'gone',
      'note',
      'persist',
      'return',
      'script',
      'send',
      'start',
      'state',
      'timer',
    ])
    for (const event of crash.trace) {
      const sentence = narrate(event, crash)
      expect(sentence).toMatch(/[.!?]$/)
      expect(sentence).not.toMatch(/undefined|\[object|[{}]/)
    }
  })

  test('a line that did not apply is told with its reason', () => {
    const story = play(planOf([{ atMs: 100, do: 'restart', node: 'n1' }]))
    expect(told(story)[0]).toMatch(/^100 Restart S1: did not apply, /)
  })

  test('a line about whoever leads is told by name', () => {
    const story = told(play(planOf([{ atMs: 100, do: 'crash', node: '@leader' }])))
    expect(story[0]).toBe('100 S1 crashes: only what is on its disk stays.')
  })

  test('a cut lets nothing through, one way or both', () => {
    const story = told(
      play(
        planOf([
          { atMs: 100, do: 'cut', from: 'n1', to: 'n2' },
          { atMs: 200, do: 'cut', from: 'n1', to: 'n3', oneWay: true },
        ]),
      ),
    )
    expect(story.slice(0, 2)).toEqual([
      '100 Nothing gets through between S1 and S2 any more.',
      '200 Nothing gets from S1 to S3 any more.',
    ])
  })

  test('what an operator asks is told once, whether the script has it or the workload', () => {
    const asked = { atMs: 3000, op: 'promote', node: 'n2' } as const
    const opening = applyVariant(scenario, 'opening')
    const asks = (one: Partial<Scenario>) =>
      told(play(createPlan({ ...opening, script: [], workload: [], ...one }, protocol))).filter((sentence) =>
        sentence.includes('An operator asks S2: '),
      )
    const once = ['3000 An operator asks S2: promote to primary.']
    expect(asks({ script: [{ ...asked, do: 'op' }] })).toEqual(once)
    expect(asks({ workload: [asked] })).toEqual(once)
  })

  test('who is on no side of a split is named, if there then', () => {
    const splitAt = (atMs: number): Intervention => ({
      atMs,
      do: 'partition',
      sides: [['n1'], ['n2', 'c1']],
    })
    const story = told(play(planOf([splitAt(100), { atMs: 200, do: 'remove', node: 'n3' }, splitAt(300)])))
    const sides = 'The network splits: S1 on one side, S2 and Ana on the other.'
    expect(story.filter((sentence) => sentence.includes('splits'))).toEqual([
      `100 ${sides} It cuts nobody off from S3 and Ben.`,
      `300 ${sides} It cuts nobody off from Ben.`,
    ])
  })

  test('unknown is never told as failed', () => {
    const story = told(play(planOf([{ atMs: 500, do: 'crash', node: 'n1' }])))
    const answers = story.filter((sentence) => sentence.includes('does not know'))
    expect(answers[0]).toMatch(/Ana does not know whether x = 1 happened\.$/)
    expect(answers.join()).not.toContain('failed')
  })
})

suite('words for the parts', () => {
  const plan = planOf()

  test('every intervention is an order in words', () => {
    const message = { from: 'n1', to: 'n2', type: 'ship', sentAtMs: 1000 }
    const samples: { [K in Intervention['do']]: Omit<Intervention & { do: K }, 'atMs' | 'do'> } = {
      crash: { node: 'n1' },
      restart: { node: 'n1' },
      wipe: { node: 'n1' },
      pause: { node: 'n1' },
      resume: { node: 'n1' },
      slow: { node: 'n1', delayMs: 50 },
      skew: { node: 'n1', offsetMs: -5000 },
      drift: { node: 'n1', driftPpm: 100 },
      timeout: { node: 'n1', timer: 'stepDown' },
      diskFull: { node: 'n1', on: true },
      noFsync: { node: 'n1', on: true },
      add: { node: 'n9' },
      remove: { node: 'n1' },
      partition: { sides: [['n1', 'c1'], ['n2']] },
      cut: { from: 'n1', to: 'n2' },
      lossy: { from: 'n1', to: 'n2', pct: 30, oneWay: true },
      slowLink: { from: 'n1', to: 'n2', delayMs: 1500 },
      bandwidth: { from: 'n1', to: 'n2', kbps: 64 },
      heal: {},
      drop: { from: 'n1', to: 'n2' },
      duplicate: message,
      hold: { ...message, forMs: 100 },
      release: { ...message },
      tamper: { ...message, patch: {} },
      op: { client: 'c1', op: 'write', key: 'x', value: 2 },
      set: { rule: 'fencing', on: false },
    }
    const words = interventionKinds.map((kind) =>
      describeIntervention({ atMs: 0, do: kind, ...samples[kind] } as Intervention, plan),
    )
    expect(words).toMatchInlineSnapshot(`
      [
        "Crash S1",
        "Restart S1",
        "Wipe the disk of S1",
        "Pause S1",
        "Resume S1",
        "Slow S1 by 50 ms an event",
        "Set the clock of S1 to −5 s",
        "Let the clock of S1 drift by 100 ppm",
        "Fire the step down timer of S1",
        "Fill the disk of S1",
        "S1 stops waiting for its disk",
        "Add n9",
        "Remove S1",
        "Partition S1 and Ana | S2",
        "Cut S1 ↔ S2",
        "Lose 30 % on S1 → S2",
        "Slow S1 ↔ S2 by 1.5 s",
        "Narrow S1 ↔ S2 to 64 kbit/s",
        "Heal the network",
        "Drop the next message S1 → S2",
        "Duplicate ship S1 → S2, sent at 1.00 s",
        "Hold ship S1 → S2, sent at 1.00 s, for 100 ms",
        "Deliver ship S1 → S2, sent at 1.00 s",
        "Tamper with ship S1 → S2, sent at 1.00 s",
        "Ana asks: x = 2",
        "Switch off: Messages of an old term are refused",
      ]
    `)
  })

  test('ends of faults are told as ends', () => {
    const ends: readonly Intervention[] = [
      { atMs: 0, do: 'slow', node: 'n1', delayMs: 0 },
      { atMs: 0, do: 'lossy', from: 'n1', to: 'n2', pct: 0 },
      { atMs: 0, do: 'slowLink', from: 'n1', to: 'n2', delayMs: 0 },
      { atMs: 0, do: 'bandwidth', from: 'n1', to: 'n2', kbps: null },
      { atMs: 0, do: 'diskFull', node: 'n1', on: false },
      { atMs: 0, do: 'heal', from: 'n1', to: 'n2' },
      { atMs: 0, do: 'heal', from: 'n1' },
      { atMs: 0, do: 'heal', to: 'n2', all: true },
      { atMs: 0, do: 'heal', all: true },
    ]
    expect(ends.map((line) => describeIntervention(line, plan))).toEqual([
      'S1 at full speed',
      'No more loss on S1 ↔ S2',
      'S1 ↔ S2 at full speed',
      'S1 ↔ S2 at full bandwidth',
      'Free the disk of S1',
      'Heal S1 ↔ S2',
      'Heal all links of S1',
      'Heal all links of S2, restart everyone',
      'Heal everything, restart everyone',
    ])
  })

  test('requests, lists, values, times', () => {
    expect(requestText({ op: 'write', key: 'x', value: 2 }, plan)).toBe('x = 2')
    expect(requestText({ op: 'read', key: 'x' }, plan)).toBe('read x')
    expect(requestText({ op: 'promote' }, plan)).toBe('promote to primary')
    expect([listOf([]), listOf(['a']), listOf(['a', 'b']), listOf(['a', 'b', 'c'])]).toEqual([
      '',
      'a',
      'a and b',
      'a, b and c',
    ])
    expect(listOf(Array.from({ length: 20 }, (_, i) => `S${i + 1}`))).toBe('S1, S2, S3 and 17 more')
    expect([valueText(null), valueText([1, ['x']]), valueText(true)]).toEqual(['nothing', '[1, [x]]', 'true'])
    expect([timeText(4_210_000, plan), timeText(4_210_400, { ...plan, pace: 20 })]).toEqual(['4.21 s', '4.210 s'])
    expect([knobText([150, 300]), knobText(false), knobText('sync')]).toEqual(['150–300', 'off', 'sync'])
  })

  const inDays: Plan = { ...plan, protocol: { ...protocol, timeUnit: 'day' } }
  test('a value of many digits, or an id that never ends, is told at once', () => {
    const digits = '1'.repeat(100_000)
    const before = process.cpuUsage()
    for (const text of [digits, `${digits} ms`, 'a-'.repeat(25_000), `${'a'.repeat(50_000)}@`])
      for (const each of [plan, inDays]) forPeople(text, each)
    expect(process.cpuUsage(before).user).toBeLessThan(1_000_000)
  })

  test('where a second stands for a day, days are told, and in sentences of checks too', () => {
    expect(timeText(59_013_400, inDays)).toBe('day 59')
    // A ruler's places are as fine as they are near each other.
    expect([59_500_000, 60_000_000].map((at) => timeText(at, inDays, 500_000))).toEqual(['day 59.5', 'day 60.0'])
    expect(forPeople('Since 59013.4 ms n1 is down, for 14000 ms so far.', inDays)).toBe(
      'Since day 59 S1 is down, for 14 days so far.',
    )
    const lasting = [14_000_000, 1_000_000, 20_833, 347].map((us) => durationText(us, inDays.protocol))
    expect(lasting).toEqual(['14 days', '24 h', '30 min', '30 s'])
    expect(offsetText(-2_000_000, inDays.protocol)).toBe('−2 days')
  })

  test('a protocol says its requests itself, and what is left out is not told', () => {
    const operations = [
      {
        op: 'pay',
        label: 'Pay an account',
        by: 'client',
        takes: ['key', 'value'],
        template: 'pay {value} to {key}',
      },
      { op: 'ask', label: 'Ask', by: 'client', takes: ['key'], template: 'reach {key} through {to}' },
      { op: 'roll', label: 'Roll a die', by: 'client', takes: ['key'] },
      { op: 'swap', label: 'Swap', by: 'client', takes: ['key', 'value'], semantics: 'cas' },
      { op: 'book', label: 'Book', by: 'client', takes: ['key', 'value'], template: 'book {key} = {value}' },
    ] as const
    const own = { ...plan, protocol: { ...plan.protocol, operations } }
    const text = (request: Parameters<typeof requestText>[0]) => requestText(request, own)
    expect(text({ op: 'pay', key: 'n2', value: 5 })).toBe('pay 5 to S2')
    expect(text({ op: 'pay', key: 'n2' })).toBe('pay an account S2')
    expect(text({ op: 'pay', key: 'ana', value: ['n1', 'n2'] })).toBe('pay S1 and S2 to ana')
    expect(text({ op: 'ask', key: 'n1', to: 'n2' })).toBe('reach S1 through S2')
    expect(text({ op: 'ask', key: 'n1' })).toBe('reach S1 through anybody')
    expect(text({ op: 'roll', key: 'a' })).toBe('roll a die a')
    expect(text({ op: 'swap', key: 'x', value: [1, 2] })).toBe('set x from 1 to 2')
    expect(quoted({ op: 'ask', key: 'n1' }, own)).toBe('“reach S1 through anybody”')
    expect(quoted({ op: 'write', key: 'x', value: 1 }, own)).toBe('x = 1')
    expect(quoted({ op: 'book', key: 'seat', value: 1 }, own)).toBe('“book seat = 1”')
  })

  test('what a transaction did is told in words, what was answered without brackets', () => {
    const found = [
      'select',
      ['=', 1],
      [
        ['ana', 1],
        ['ben', 1],
      ],
    ] as const
    expect(stepsText([found, ['write', 'ana', 0]])).toBe('finds ana = 1 and ben = 1, writes ana = 0')
    expect(
      stepsText([
        ['read', 'x', null],
        ['r', 'y', 2],
        ['select', ['=', 1], []],
      ]),
    ).toBe('reads x = nothing and y = 2, finds nothing')
    expect([answerText(['milk', 'tea']), answerText([]), answerText(''), answerText(5)]).toEqual([
      'milk, tea',
      'nothing',
      'nothing',
      '5',
    ])
  })

  test('an operation is told by who asked, and by when where that is not enough', () => {
    expect(forPeople("c2@1505 read ana as 1, without c1@1005.5.1's write.", plan)).toBe(
      "Ben read ana as 1, without Ana's write.",
    )
    expect(forPeople('c1@5 put c1@2010 out.', plan)).toBe('Ana (5 ms) put Ana (2.01 s) out.')
  })

  test('only whole words are ids', () => {
    expect(forPeople('n1 and n12, run in n1-b after 250.04 ms', plan)).toBe('S1 and n12, run in n1-b after 250 ms')
  })
})

test('an answer is late only for who has waited for it', async () => {
  const lateIn = (played: Scenario): string | undefined => {
    const story = play(createPlan(played, channel))
    const late = story.trace.find((event) => event.kind === 'return' && event.late)
    return late && narrate(late, story)
  }
  expect(lateIn(b6)).toMatch(/^A late answer reaches Ana/)
  expect(lateIn(applyVariant(b1, 'fixed'))).toBe('Ana is told that “send m1” is done.')
})

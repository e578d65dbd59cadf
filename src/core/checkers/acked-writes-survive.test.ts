import { describe, expect, it } from 'vitest'
import { copy, Story } from './testing/story.ts'
import { nothingAcknowledged } from './vacuity.ts'

const CHECK = 'acked-writes-survive'

/** n1 has w1 and w2, n2 only w1: the standby lags behind. */
function laggingStandby(): Story {
  const story = new Story(['n1', 'n2'])
  story.holds(10, 'n1', [copy('w1')])
  story.asks({ id: 'w1', value: 1, from: 8, to: 12 })
  story.holds(20, 'n2', [copy('w1')])
  story.holds(30, 'n1', [copy('w1'), copy('w2')])
  story.asks({ id: 'w2', value: 2, from: 28, to: 32 })
  return story
}

describe('acked-writes-survive', () => {
  it('holds when every acknowledged write has a live copy at the end', () => {
    const story = laggingStandby()
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({ holds: true })
  })

  it('is violated when the only copy is on a dead disk at the end and stays away once all is mended, and names the crash', () => {
    const story = laggingStandby()
    const crash = story.happens(40, 'n1', 'crash', { up: 'down' })
    const atEnd = story.endsBefore(5000, 'n1', [copy('w1')])
    const verdict = story.verdict(CHECK, atEnd)
    expect(verdict).toMatchObject({
      holds: false,
      evidence: { operations: ['w2'], nodes: ['n1'], trace: crash },
    })
    expect(verdict.evidence.messages).toBeUndefined()
    expect(verdict.why).toBe(
      "c1's append of 2 to k was acknowledged at 32 ms and is lost: its last live copy went when n1 crashed at 40 ms.",
    )
    expect(story.measure('ackedLost', atEnd)).toBe(1)
  })

  it('is kept when the disk of a server that is down has the only copy and brings it back', () => {
    const story = laggingStandby()
    story.happens(40, 'n1', 'crash', { up: 'down' })
    const atEnd = story.endsBefore(5000, 'n1', [copy('w1'), copy('w2')])
    expect(story.verdict(CHECK, atEnd)).toMatchObject({
      holds: true,
      why: 'Of 2 acknowledged writes none is lost. 1 is out of reach until the servers that have it run again. 1 is at risk: only one running server has it.',
    })
    expect(story.measure('ackedLost', atEnd)).toBe(0)
  })

  it('is undecided before the end: the dead disk may come back', () => {
    const story = laggingStandby()
    story.happens(40, 'n1', 'crash', { up: 'down' })
    expect(story.verdict(CHECK, story.facts(3000, 5000))).toMatchObject({ holds: null })
    expect(story.suite.fates(story.facts(3000, 5000)).get('w2')).toMatchObject({
      fate: 'atRisk',
      aside: ['n1'],
    })
    story.happens(3000, 'n1', 'restart', { up: 'up' })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({ holds: true })
  })

  it('counts a paused node as live: it forgets nothing', () => {
    const story = laggingStandby()
    story.happens(40, 'n1', 'pause', { up: 'paused' })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({ holds: true })
  })

  it('is violated when the write is only in a rollback, and names the message that caused it', () => {
    const story = laggingStandby()
    const event = story.holds(50, 'n1', [copy('w1'), copy('w2', 'undone')], 'appendEntries', 'n2')
    expect(story.suite.fates(story.facts(60, 5000)).get('w2')).toMatchObject({
      fate: 'lost',
      aside: ['n1'],
    })
    const verdict = story.verdict(CHECK, story.facts(5000))
    expect(verdict).toMatchObject({ holds: false, evidence: { trace: event, messages: [event] } })
    expect(verdict.why).toMatch(/n1 let go of it at 50 ms, on a message from n2/)
  })

  it('is violated as soon as all have let go of a write, though the run goes on', () => {
    const story = laggingStandby()
    const event = story.holds(50, 'n1', [copy('w1'), copy('w2', 'undone')], 'appendEntries', 'n2')
    expect(story.verdict(CHECK, story.facts(60, 5000))).toMatchObject({
      holds: false,
      at: 50_000,
      evidence: { operations: ['w2'], trace: event },
    })
  })

  it('names the event that discarded the last live copy, not an earlier one', () => {
    const story = laggingStandby()
    story.holds(50, 'n1', [copy('w2')])
    const last = story.holds(60, 'n2', [])
    expect(story.verdict(CHECK, story.facts(5000)).evidence).toEqual({
      operations: ['w1'],
      nodes: ['n2'],
      trace: last,
    })
  })

  it('traces each loss to its own event, however many others came after it, and tells of the first', () => {
    const story = new Story(['n1'])
    const ops = ['w1', 'w2', 'w3']
    ops.forEach((id, i) => story.asks({ id, value: i, from: 10 * i, to: 10 * i + 1 }))
    story.holds(
      50,
      'n1',
      ops.map((id) => copy(id)),
    )
    const events = [60, 70, 80].map((at, i) =>
      story.holds(
        at,
        'n1',
        ops.slice(i + 1).map((id) => copy(id)),
      ),
    )
    const fates = story.suite.fates(story.facts(5000))
    expect(ops.map((id) => fates.get(id)?.lostBy?.traceId)).toEqual(events)
    expect(story.verdict(CHECK, story.facts(5000)).evidence.trace).toBe(events[0])
  })

  it('the first to be lost is the first that was gone after its OK, not the first that all let go of', () => {
    const story = new Story(['n1'])
    story.holds(10, 'n1', [copy('late'), copy('early')])
    story.holds(20, 'n1', [copy('early')])
    story.holds(30, 'n1', [])
    story.asks({ id: 'early', value: 1, from: 5, to: 40 })
    story.asks({ id: 'late', value: 2, from: 5, to: 50 })
    expect(story.verdict(CHECK, story.facts(5000)).why).toMatch(/first of them, c1's append of 1 to k/)
  })

  it('a write that was never acknowledged is no loss', () => {
    const story = laggingStandby()
    story.asks({ id: 'w3', value: 3, from: 50, to: 60, outcome: 'unknown' })
    story.asks({ id: 'w4', value: 4, from: 70, to: 80, outcome: 'failed' })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({ holds: true })
    expect(story.suite.fates(story.facts(5000)).get('w3')).toMatchObject({ fate: 'none', copies: 0 })
  })

  it('a write that was acknowledged and never stored is lost by its answer', () => {
    const story = laggingStandby()
    story.asks({ id: 'w5', value: 5, from: 90, to: 92 })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({
      holds: false,
      evidence: { operations: ['w5'] },
    })
  })

  it('is violated when a write stays away at the end, though somebody still waits for an answer', () => {
    const story = laggingStandby()
    story.happens(40, 'n1', 'crash', { up: 'down' })
    story.asks({ id: 'w3', value: 3, from: 50 })
    const atEnd = story.endsBefore(5000, 'n1', [copy('w1')])
    expect(story.suite.fates(atEnd).get('w2')).toMatchObject({ fate: 'lost' })
    expect(story.verdict(CHECK, atEnd)).toMatchObject({ holds: false })
  })

  it('is undecided at the end while an open operation is on its way; one that nobody will hear of decides nothing', () => {
    const story = laggingStandby()
    story.asks({ id: 'w3', value: 3, from: 50 })
    const facts = story.facts(5000)
    const underWay = [{ type: 'request', id: 'w3' }]
    expect(story.verdict(CHECK, { ...facts, underWay })).toMatchObject({
      holds: null,
      why: /1 operation still open/,
    })
    expect(story.verdict(CHECK, facts)).toMatchObject({ holds: true })
  })

  it('is undecided when a disk changed within quietMs of the end', () => {
    const story = laggingStandby()
    story.holds(4500, 'n2', [copy('w1'), copy('w2')])
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({
      holds: null,
      why: /a disk changed at 4500 ms/,
    })
    expect(story.verdict(CHECK, story.facts(5500))).toMatchObject({ holds: true })
  })

  it('a vote or a term on a disk is a change of it too', () => {
    const story = laggingStandby()
    story.holds(4500, 'n2', [copy('w1')])
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({
      holds: null,
      why: /a disk changed at 4500 ms/,
    })
  })
})

describe('a register', () => {
  /** w1 had returned before w2 was called, unless `overlap`. Both nodes then hold only what is given. */
  function register(overlap: boolean, ...present: readonly (readonly string[])[]): Story {
    const story = new Story(['n1', 'n2'])
    story.holds(10, 'n1', [copy('w1')])
    story.asks({ id: 'w1', op: 'write', value: 1, from: 8, to: overlap ? 25 : 12 })
    story.holds(20, 'n1', [copy('w2')])
    story.asks({ id: 'w2', op: 'write', value: 2, from: 18, to: 22 })
    present.forEach((ops, i) =>
      story.holds(
        30,
        `n${i + 1}`,
        ops.map((op) => copy(op)),
      ),
    )
    return story
  }

  it('a value that a later write replaced is overwritten, which is no loss', () => {
    const story = register(false, ['w2'], ['w2'])
    expect(story.suite.fates(story.facts(5000)).get('w1')).toMatchObject({ fate: 'overwritten' })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({ holds: true })
  })

  it('the later write is lost when every running replica went back to one that had returned before', () => {
    const story = register(false, ['w1'], ['w1'])
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({
      holds: false,
      evidence: { operations: ['w2'] },
    })
  })

  it('of two that overlapped either may win', () => {
    const story = register(true, ['w1'], ['w1'])
    expect(story.suite.fates(story.facts(5000)).get('w2')).toMatchObject({ fate: 'overwritten' })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({ holds: true })
  })

  it('a client that asks again in the very instant of its last answer has not asked at the same time', () => {
    const story = new Story(['n1'])
    story.asks({ id: 'w1', op: 'write', value: 1, from: 8, to: 12 })
    story.holds(12, 'n1', [copy('w1')])
    story.asks({ id: 'w2', op: 'write', value: 2, from: 12, to: 14 })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({
      holds: false,
      evidence: { operations: ['w2'] },
    })
  })

  it('a key that is empty everywhere has lost its last write; the one before it had been replaced', () => {
    const story = register(false, [], [])
    expect(story.verdict(CHECK, story.facts(5000)).evidence.operations).toEqual(['w2'])
  })

  it('another key does not take its place', () => {
    const story = new Story(['n1', 'n2'])
    story.holds(10, 'n1', [copy('w1')])
    story.asks({ id: 'w1', op: 'write', value: 1, from: 8, to: 12 })
    story.holds(25, 'n2', [copy('other', 'committed', 'j')])
    story.asks({ id: 'other', op: 'write', key: 'j', value: 3, from: 20, to: 30 })
    story.holds(40, 'n1', [])
    expect(story.verdict(CHECK, story.facts(5000)).evidence.operations).toEqual(['w1'])
  })

  it('what was dropped for an older value is lost, and a later write does not bring it back', () => {
    const story = new Story(['n1'])
    story.holds(10, 'n1', [copy('w1')])
    story.asks({ id: 'w1', op: 'write', value: 1, from: 8, to: 12 })
    story.asks({ id: 'w2', op: 'write', value: 2, from: 18, to: 22 })
    const lost = () => story.verdict(CHECK, story.facts(60, 5000)).evidence.operations
    expect(lost()).toEqual(['w2'])
    story.holds(30, 'n1', [copy('w3')])
    story.asks({ id: 'w3', op: 'write', value: 3, from: 28, to: 32 })
    expect(lost()).toEqual(['w2'])
    expect(story.suite.fates(story.facts(60, 5000)).get('w1')).toMatchObject({ fate: 'overwritten' })
  })

  it('what went with a server is out of reach, and replaced if it finds a later write when it returns', () => {
    const story = new Story(['n1', 'n2'])
    story.holds(10, 'n1', [copy('w1')])
    story.asks({ id: 'w1', op: 'write', value: 1, from: 8, to: 12 })
    story.happens(15, 'n1', 'crash', { up: 'down' })
    story.holds(20, 'n2', [copy('w2')])
    story.asks({ id: 'w2', op: 'write', value: 2, from: 18, to: 22 })
    expect(story.suite.fates(story.facts(50, 5000)).get('w1')).toMatchObject({ fate: 'atRisk', copies: 0 })
    const atEnd = story.endsBefore(5000, 'n1', [copy('w2')])
    expect(story.suite.fates(atEnd).get('w1')).toMatchObject({ fate: 'overwritten' })
    expect(story.verdict(CHECK, atEnd)).toMatchObject({ holds: true })
  })

  it('a cas that answered false wrote nothing', () => {
    const story = new Story(['n1'])
    story.asks({ id: 'w1', op: 'cas', value: [1, 2], from: 8, to: 12, answer: false })
    expect(story.verdict(CHECK, story.facts(5000))).toMatchObject({ holds: true })
  })
})

describe('the ledger', () => {
  it('says on how many of how many, and which, a write is', () => {
    const story = laggingStandby()
    const fates = story.suite.fates(story.facts(50, 5000))
    expect(fates.get('w1')).toMatchObject({ copies: 2, of: 2, on: ['n1', 'n2'], fate: 'kept' })
    expect(fates.get('w2')).toMatchObject({ copies: 1, of: 2, on: ['n1'], fate: 'atRisk' })
  })

  it('a single server has nobody to share with', () => {
    const story = new Story(['n1'])
    story.holds(10, 'n1', [copy('w1')])
    story.asks({ id: 'w1', value: 1, from: 8, to: 12 })
    expect(story.suite.fates(story.facts(50)).get('w1')).toMatchObject({ fate: 'kept' })
  })

  it('what is on its way to a server is not lost', () => {
    const story = laggingStandby()
    story.holds(50, 'n1', [copy('w1')])
    const fateWith = (at: number) => {
      const underWay = [{ type: 'ship', entries: [{ id: 'w2' }] }]
      return story.suite.fates({ ...story.facts(at, 5000), underWay }).get('w2')?.fate
    }
    expect([fateWith(60), fateWith(5000)]).toEqual(['atRisk', 'atRisk'])
  })

  it('ties a loss to the event that made it', () => {
    const story = laggingStandby()
    const trace = story.holds(50, 'n1', [copy('w1')], 'appendEntries', 'n2')
    const fate = story.suite.fates(story.facts(60, 5000)).get('w2')
    expect(fate).toMatchObject({ fate: 'lost', lostBy: { traceId: trace, node: 'n1', at: 50_000 } })
  })

  it('says that it leaves out a write whose OK came when its client had gone on', () => {
    const story = laggingStandby()
    story.asks({ id: 'w3', value: 3, from: 50, to: 60, outcome: 'unknown', late: 70 })
    expect(story.verdict(CHECK, story.facts(5000)).why).toBe(
      'Of 2 acknowledged writes none is lost. 1 is at risk: only one running server has it. Not counted: 1 write whose OK came after its client had gone on.',
    )
    expect(nothingAcknowledged(story.facts(5000))).toBeUndefined()
    const belated = new Story(['n1'])
    belated.asks({ id: 'w1', value: 1, from: 0, to: 0, outcome: 'unknown', late: 70 })
    expect(nothingAcknowledged(belated.facts(5000))).toBe('No write was acknowledged before its client had gone on.')
  })
})

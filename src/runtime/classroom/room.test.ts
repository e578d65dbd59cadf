import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { countsOf, isFull, phonesAt } from './inbox.ts'
import { idIn, readCode, sayTopic, typedOf, voteTopic } from './room-code.ts'
import { lecturerAfter, lecturerOf, type Lecturer, type LecturerEvent, type Message } from './lecturer.ts'
import { limits, readSaid, readStatement, writeSaid, type Broadcast, type Shown } from './messages.ts'
import { choiceOf, isCounted, isReceived, phoneAfter, phoneOf, type Phone, type PhoneEvent } from './student.ts'
import { codeFor, proofFor, provenBy, signed } from './signed.ts'
import { twins } from './testing/twins.ts'

const [secret, twin] = twins
const code = codeFor(secret)
const link = '#Cabcdefgh'
const question = { id: 7, link, options: 4 }
const said = (turn: number, more: Partial<Broadcast> = {}, by: string = secret) =>
  writeSaid(by, { v: 1, turn, since: 1, ...more })
const hear = (phone: Phone, ...texts: readonly string[]) =>
  texts.reduce((before, text) => phoneAfter(before, { type: 'heard', text })[0], phone)
const onSay = (text: string): LecturerEvent => ({
  type: 'heard',
  messages: [{ topic: sayTopic(code), text, isRetained: false }],
})

/** A lecturer and phones around a broker without rules that loses whatever is for somebody who is not connected. */
class Room {
  nowMs = 1_000_000
  retained = ''
  queue: string[] = []
  readonly everSaid: string[] = []
  listensTo: readonly string[] | 'all' = 'all'
  lecturer: Lecturer = lecturerOf(secret)
  readonly phones: Phone[]

  constructor(count: number, shown: Shown = { question }) {
    this.phones = Array.from({ length: count }, (_, at) => phoneOf(idIn(code, `${at}`), code))
    this.tell({ type: 'show', shown })
    this.rest()
  }

  tell(event: LecturerEvent): void {
    const [next, effects] = lecturerAfter(this.lecturer, event, this.nowMs)
    this.lecturer = next
    for (const effect of effects) {
      if (effect.do === 'say') this.publish(effect.text)
      if (effect.do === 'listen') this.listensTo = effect.phones
    }
  }

  /** Everybody gets what is published in the same order, also what is said in answer to it. */
  publish(published: string): void {
    if (this.queue.push(published) > 1) return
    for (const text of this.queue) {
      this.retained = text
      this.everSaid.push(text)
      if (this.lecturer.status !== 'away') this.tell(onSay(text))
      for (const [at, { status }] of this.phones.entries()) {
        if (!isOffline(status)) this.phone(at, { type: 'heard', text })
      }
    }
    this.queue = []
  }

  state(phone: string, ...texts: readonly string[]): void {
    if (this.lecturer.status === 'away' || (this.listensTo !== 'all' && !this.listensTo.includes(phone))) return
    const messages = texts.map((text): Message => ({
      topic: voteTopic(code, phone),
      text,
      isRetained: false,
    }))
    this.tell({ type: 'heard', messages })
  }

  phone(at: number, event: PhoneEvent): void {
    const [next, statements] = phoneAfter(this.phones[at] as Phone, event)
    this.phones[at] = next
    if (!isOffline(next.status)) this.state(next.id, ...statements.map((each) => JSON.stringify(each)))
  }

  /** Everybody is connected, and time passes. */
  rest(ms = 2000): void {
    if (this.lecturer.status === 'away') this.tell({ type: 'up' })
    for (const [at, { status }] of this.phones.entries()) {
      if (!isOffline(status)) continue
      this.phone(at, { type: 'up' })
      if (this.retained !== '') this.phone(at, { type: 'heard', text: this.retained })
    }
    this.nowMs += ms
    this.tell({ type: 'tick' })
  }

  counts = () => countsOf(this.lecturer.box, question.id, question.options)
}

const isOffline = (status: Phone['status']) => status === 'connecting' || status === 'unreachable'

describe('a code', () => {
  test('is read in small letters and with blanks, but never with what the last row confuses', () => {
    expect([' k7 qm', code, 'K0QM', 'K7Q', 'K7QMA'].map(readCode)).toEqual([
      'K7QM',
      code,
      undefined,
      undefined,
      undefined,
    ])
  })

  test('that was scanned admits no other lecturer with the same four letters', () => {
    expect(typedOf(codeFor(twin))).toBe(typedOf(code))
    expect(hear(phoneOf('P', code), said(9, {}, twin))).toMatchObject({ said: null, dropped: 1 })
  })

  test('that was typed keeps the first key, also across a reload, until another one is scanned', () => {
    const { seat } = hear(phoneOf('P', typedOf(code)), said(1))
    const reloaded = phoneOf('P', typedOf(code), JSON.stringify(seat))
    expect(hear(reloaded, said(9, {}, twin))).toMatchObject({ said: null, dropped: 1 })
    expect(hear(phoneOf('P', codeFor(twin), JSON.stringify(seat)), said(1, {}, twin)).status).toBe('in')
  })

  test('that another lecturer has is given up before anything is said, but never once it is on the wall', () => {
    const [looking] = lecturerAfter(lecturerOf(secret), { type: 'up' }, 0)
    expect(lecturerAfter(looking, onSay(said(5, {}, twin)), 10)).toMatchObject([{ status: 'taken' }, []])
    const room = new Room(0)
    room.publish(said(5, {}, twin))
    room.rest()
    expect([room.lecturer.status, readSaid(room.retained, code)?.code]).toEqual(['open', code])
  })

  test('is proven for one connection, and by nothing that phones have heard', () => {
    const proofs = [proofFor(secret, 'A'), proofFor(secret, 'B'), said(1)]
    expect(proofs.map((proof) => provenBy(proof, 'A'))).toEqual([code, undefined, undefined])
  })
})

describe('a message', () => {
  test('with any character changed is dropped, or says the same', () => {
    const text = said(3, { question })
    fc.assert(
      fc.property(fc.nat(text.length - 1), fc.string({ minLength: 1, maxLength: 1 }), (at, sign) => {
        const read = readSaid(text.slice(0, at) + sign + text.slice(at + 1), code)
        // The last character of base64url has bits to spare.
        expect([undefined, readSaid(text, code)]).toContainEqual(read)
      }),
      { numRuns: 30 },
    )
  })

  test('with a key that is no point of the curve, or one that would fit every signature, is dropped', () => {
    const keys = ['_'.repeat(43), 'A'.repeat(43), `Ag${'A'.repeat(41)}`, `AQ${'A'.repeat(41)}`]
    const texts = keys.map((key) => `${key}.AQ${'A'.repeat(84)}.{"v":1,"turn":1,"since":1}`)
    expect(texts.map((text) => readSaid(text, ''))).toEqual(keys.map(() => undefined))
  })

  test.each([{ part: '<img src=x>' }, { part: `#C${'a'.repeat(limits.link)}` }, { name: 'Ana' }, { turn: -1 }])(
    'that the lecturer has signed is dropped where it holds anything but links and numbers: %#',
    (more) => {
      expect(readSaid(signed(secret, JSON.stringify({ v: 1, turn: 1, since: 1, ...more })), code)).toBeUndefined()
    },
  )

  test('of a phone that is anything at all is counted as dropped, and changes no vote', () => {
    const room = new Room(1)
    const { id } = room.phones[0] as Phone
    const odd = ['{"question":7,"choice":4}', '{"question":7,"choice":0.5}', `{"exercise":1,"link":"${link}"}`]
    fc.assert(
      fc.property(fc.oneof(fc.json(), fc.string({ minLength: 1 }), fc.constantFrom(...odd)), (text) => {
        const { dropped } = room.lecturer
        room.nowMs += 1000
        room.state(id, text)
        expect([room.lecturer.dropped, room.counts()]).toEqual([dropped + 1, [0, 0, 0, 0]])
      }),
    )
    expect(readStatement(`{"isHere":true}${' '.repeat(limits.statement)}`)).toBeUndefined()
  })
})

describe('a vote', () => {
  const place = fc.nat(2)
  const mishap = fc.oneof(
    { weight: 3, arbitrary: fc.record({ is: fc.constant('choose' as const), place, choice: fc.nat(3) }) },
    fc.record({
      is: fc.constantFrom('sleep', 'reload', 'lecturer reloads', 'broker dies', 'emptied', 'replayed', 'rest'),
      place,
    }),
  )

  test('is the last choice of its phone, whatever sleeps, reloads, dies, or is emptied and replayed', () => {
    fc.assert(
      fc.property(fc.array(mishap, { minLength: 4, maxLength: 12 }), (mishaps) => {
        const room = new Room(3)
        const chosen = new Map<number, number>()
        for (const each of mishaps) {
          const phone = room.phones[each.place] as Phone
          if (each.is === 'choose' && phone.said) {
            room.phone(each.place, { type: 'choose', choice: each.choice })
            chosen.set(each.place, each.choice)
          }
          if (each.is === 'sleep') room.phone(each.place, { type: 'down' })
          if (each.is === 'reload') room.phones[each.place] = phoneOf(phone.id, code, JSON.stringify(phone.seat))
          if (each.is === 'lecturer reloads') {
            // As in a browser that keeps nothing but the key.
            room.lecturer = { ...lecturerOf(secret), isOwn: true, shown: { question } }
            room.nowMs += 100
            room.publish('')
          }
          if (each.is === 'broker dies') {
            room.retained = ''
            room.tell({ type: 'down' })
            for (const at of room.phones.keys()) room.phone(at, { type: 'down' })
          }
          if (each.is === 'emptied') room.publish('')
          if (each.is === 'replayed') room.publish(room.everSaid[each.place] ?? '')
          if (each.is === 'rest') room.rest()
        }
        room.rest()
        const counts = [0, 1, 2, 3].map((option) => [...chosen.values()].filter((each) => each === option).length)
        expect(room.counts()).toEqual(counts)
        expect(room.phones.map(choiceOf)).toEqual([0, 1, 2].map((at) => chosen.get(at)))
        expect(room.phones.map(({ status }) => status)).toEqual(['in', 'in', 'in'])
      }),
      { numRuns: Number(process.env['RUNS'] ?? 25) },
    )
  })

  test('stays when its phone goes, and none counts after the close', () => {
    const room = new Room(2)
    const [ana, ben] = room.phones.map(({ id }) => id) as [string, string]
    room.phone(0, { type: 'choose', choice: 1 })
    room.state(ana, '')
    room.tell({ type: 'show', shown: { question: { ...question, votes: room.counts() } } })
    room.state(ben, '{"question":7,"choice":2}')
    expect([room.counts(), phonesAt(room.lecturer.box, question.id)]).toEqual([[0, 1, 0, 0], 2])
  })

  test('that came too late is known as that to its phone', () => {
    const room = new Room(2)
    room.phone(0, { type: 'choose', choice: 1 })
    room.phone(1, { type: 'down' })
    room.phone(1, { type: 'choose', choice: 1 })
    room.tell({ type: 'show', shown: { question: { ...question, votes: room.counts() } } })
    room.rest()
    expect(room.phones.map(isCounted)).toEqual([true, false])
  })

  test('finds room again after a script has filled it', () => {
    const room = new Room(1)
    const madeUp = Array.from({ length: limits.phones }, (_, at) => `${at}`)
    const votes = new Map([[question.id, new Map(madeUp.map((phone) => [phone, 0]))]])
    room.lecturer = { ...room.lecturer, box: { ...room.lecturer.box, here: new Set(madeUp), votes } }
    room.phone(0, { type: 'choose', choice: 1 })
    expect(isFull(room.lecturer.box, question.id)).toBe(true)
    room.tell({ type: 'recount', id: question.id })
    room.rest()
    expect(room.counts()).toEqual([0, 1, 0, 0])
  })

  test('is not opened again by an old message, and not taken away by an empty one', () => {
    const [open, closed] = [said(1, { question }), said(2, { question: { ...question, votes: [0, 0, 0, 0] } })]
    expect(hear(phoneOf('P', code), closed, open)).toMatchObject({ said: { turn: 2 }, dropped: 1 })
    const emptied = hear(phoneOf('P', code), open, '')
    expect(phoneAfter(emptied, { type: 'choose', choice: 3 })[1]).toEqual([{ question: 7, choice: 3 }])
  })

  test('that a flood has pushed out is asked for again, and the flooder is not listened to meanwhile', () => {
    const room = new Room(2)
    const [ana, eve] = room.phones as [Phone, Phone]
    room.phones[0] = phoneAfter(ana, { type: 'choose', choice: 2 })[0]
    room.state(eve.id, ...Array<string>(1000).fill('{"isHere":true}'))
    expect(room.listensTo).toEqual([ana.id])
    expect(room.lecturer.dropped).toBeGreaterThan(900)
    room.rest()
    expect(room.counts()).toEqual([0, 0, 1, 0])
    room.rest(5000)
    expect(room.listensTo).toBe('all')
  })
})

test('what is handed in is stated until the lecturer has signed for it, and the last of a phone counts', () => {
  const room = new Room(1, { exercise: { id: 3, link } })
  const [first, last] = [
    { exercise: 3, link: '#Cfirst' },
    { exercise: 3, link: '#Clast' },
  ]
  room.phone(0, { type: 'handIn', handIn: first })
  room.tell({ type: 'down' })
  room.phone(0, { type: 'handIn', handIn: last })
  expect(isReceived(room.phones[0] as Phone, last)).toBe(false)
  room.rest()
  expect([...(room.lecturer.box.handIns.get(3)?.values() ?? [])]).toMatchObject([{ link: last.link }])
  expect(isReceived(room.phones[0] as Phone, last)).toBe(true)
})

test('a room that is closed says so, and leaves nothing with the broker', () => {
  const room = new Room(1)
  room.tell({ type: 'close' })
  expect([room.phones[0]?.status, room.retained]).toEqual(['over', ''])
})

test('of two tabs with one key the one that spoke last keeps the room', () => {
  const room = new Room(0)
  room.publish(said(room.lecturer.turn + 1))
  expect(room.lecturer.status).toBe('moved')
})

test('a lecturer whose words do not come back connects again', () => {
  const [spoken] = lecturerAfter({ ...lecturerOf(secret), isOwn: true }, { type: 'up' }, 1)
  expect(lecturerAfter(spoken, { type: 'tick' }, 10_000)[1]).toEqual([{ do: 'reconnect' }])
})

import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId, Value } from '../../../../core/engine/protocol.ts'
import { pickRandom, drawUniform } from '../../../../core/engine/random.ts'
import { isUnasked, services } from '../definitions.ts'
import type { Config, Decision, Event, On, Open, Part, Question, Request, Service } from '../definitions.ts'
import { learnAddress } from './finding.ts'
import { sayNo, sayNothing, sayYes } from './requests.ts'

const { note, send, startTimerUntil, stopTimer } = services

// ---------------------------------------------------------------- asking others

/** A question that is the only one keeps the id of the request: whoever is asked for it knows it again. */
export const questionsOf = (
  { disk }: Service,
  { id, size }: Request,
  asks: Part['asks'],
  round: number,
): readonly Question[] =>
  asks.map((equals, place) => {
    const isOnly = asks.length === 1 && disk.part.rounds === 1
    const name = `${round * asks.length + place}`
    return {
      id: isOnly ? id : `${id}/${name}`,
      equals,
      size: isOnly ? size : drawUniform(size, name),
      asked: null,
      until: 0,
      silent: [],
      refused: [],
    }
  })

/** Every question that may be asked by now is asked; the timer runs for the answer that is due first. */
export function askOthers(
  before: Service,
  patch: Partial<Service> & Pick<Service, 'open'>,
  event: Event,
  told: readonly EngineEffect[] = [],
): Required<Decision> {
  const { open } = patch
  const { mono, config } = event
  if (!open.some(({ questions }) => questions.some(isUnasked))) {
    return { patch, effects: [...told, awaitAnswers(open, mono)] }
  }
  const server = { ...before, ...patch }
  const until = mono + msToMicros(config.callTimeoutMs)
  const busy = askedIn(open)
  const calls: EngineEffect[] = []
  const turnNow = () => server.turns + calls.length
  const asked = open.map((each): Open => {
    if (!each.questions.some(isUnasked)) return each
    const { op, key, value } = each.request
    const questions = each.questions.map((question) => {
      if (!isUnasked(question)) return question
      const to = choose({ ...server, turns: turnNow() }, question, key, busy, config)
      if (to === undefined) return question
      busy.push(to)
      const { id, size } = question
      calls.push(send(to, { type: 'call', id, op, key, value, size }))
      return { ...question, asked: to, until }
    })
    return { ...each, questions }
  })
  return {
    patch: { ...patch, open: asked, turns: turnNow() },
    effects: [...calls, ...told, awaitAnswers(asked, mono)],
  }
}

/** Names a server once for each open question. By loops: this is done for each request, over all that are open. */
function askedIn(open: readonly Open[]): NodeId[] {
  const busy: NodeId[] = []
  for (const { questions } of open) for (const { asked } of questions) if (asked !== null) busy.push(asked)
  return busy
}

const countOf = (busy: readonly NodeId[], id: NodeId): number => busy.filter((each) => each === id).length

/** Which of the equals; undefined: all are busy, and the line is here. `busy` names a server once for each open question. */
function choose(
  { customers, doubted, turns }: Service,
  question: Question,
  customer: string,
  busy: readonly NodeId[],
  { balance, choices, queue }: Config,
): NodeId | undefined {
  const { equals, silent, refused } = question
  const untried = equals.filter((id) => !silent.includes(id) && !refused.includes(id))
  const trusted = untried.filter((id) => !doubted.includes(id))
  const all = [trusted, untried, equals].find(({ length }) => length > 0) ?? []
  const free = queue === 'caller' ? all.filter((id) => !busy.includes(id)) : all
  switch (balance) {
    case 'first':
      return free[0]
    case 'turns':
      return free[turns % free.length]
    case 'sticky': {
      const own = equals[customers.indexOf(customer) % equals.length]
      return own !== undefined && all.includes(own) ? free.find((id) => id === own) : free[0]
    }
    case 'least': {
      const least = Math.min(...free.map((id) => countOf(busy, id)))
      const idlest = free.filter((id) => countOf(busy, id) === least)
      return idlest[turns % idlest.length]
    }
    case 'random':
      return free.length === 0 ? undefined : leastOfDrawn(question, free, busy, choices)
  }
}

/** Mitzenmacher 2001, "The Power of Two Choices in Randomized Load Balancing". Each is drawn by itself, so one may come twice. */
function leastOfDrawn(
  question: Question,
  free: readonly NodeId[],
  busy: readonly NodeId[],
  choices: number,
): NodeId | undefined {
  const drawn = Array.from({ length: choices }, (_, i) =>
    pickRandom(question.size, `choice ${triesOf(question)}/${i}`, free),
  )
  const counts = drawn.map((id) => countOf(busy, id))
  return drawn[counts.indexOf(Math.min(...counts))]
}

function awaitAnswers(open: readonly Open[], mono: Micros): EngineEffect {
  let due = Infinity
  for (const { questions } of open) {
    for (const { asked, until } of questions) if (asked !== null) due = Math.min(due, until)
  }
  return due === Infinity ? stopTimer('answer') : startTimerUntil('answer', due, mono)
}

// ---------------------------------------------------------------- their answers

interface Asked {
  readonly open: Open
  readonly question: Question
}

function questionBy({ open: all }: Service, id: string): Asked | undefined {
  for (const open of all) {
    const question = open.questions.find((each) => each.id === id && each.answer === undefined)
    if (question) return { open, question }
  }
  return undefined
}

const without = (open: readonly Open[], one: Open): readonly Open[] => open.filter((each) => each !== one)

const changed = (open: readonly Open[], was: Question, is: Question): readonly Open[] =>
  open.map((each) =>
    each.questions.includes(was)
      ? { ...each, questions: each.questions.map((question) => (question === was ? is : question)) }
      : each,
  )

/** Also of one that had been given up. */
export function hearAnswer(server: Service, event: On<'answer'>): Decision {
  const { id, value } = event.message
  const found = questionBy(server, id)
  const doubted = server.doubted.filter((each) => each !== event.from)
  if (!found) return { patch: { doubted } }
  const { mono: at, config } = event
  const heard = config.answersForMs === 0 ? {} : { heard: { ...server.heard, [nameOf(found)]: { value, at } } }
  const learnt = learnAddress(server, found.open, value, event)
  const { patch, effects } = settle(server, { ...heard, ...learnt.patch, doubted }, found, value, event)
  return { patch, effects: [...effects, ...learnt.effects] }
}

const nameOf = ({ open, question }: Asked): string => `${question.equals.join()} ${open.request.key}`

/** A question is answered; perhaps it was the last one that a request waited for. */
function settle(
  server: Service,
  known: Partial<Service>,
  { question }: Asked,
  value: Value,
  event: Event,
): Required<Decision> {
  const open = changed(server.open, question, { ...question, asked: null, answer: value })
  const whole = open.find(({ questions }) => questions.every(({ answer }) => answer !== undefined))
  if (!whole) return askOthers(server, { ...known, open }, event)
  const { request, questions } = whole
  const { asks: usual, rounds, directory } = server.disk.part
  const asks = directory === null ? usual : [[String(questions[0]?.answer)]]
  const round = whole.round + 1
  if (round < rounds) {
    const next = { request, round, questions: questionsOf(server, request, asks, round) }
    return askOthers(server, { ...known, open: [...without(open, whole), next] }, event)
  }
  const { patch, effects } = sayYes(request, questions[0]?.answer ?? null, event)
  return askOthers(server, { ...known, ...patch, open: without(open, whole) }, event, effects)
}

/** What it was told last will do, if that is not too long ago. */
function recall(server: Service, question: Question, event: Event): Required<Decision> | undefined {
  const found = questionBy(server, question.id)
  const old = found && server.heard[nameOf(found)]
  const ago = event.mono - (old?.at ?? -Infinity)
  if (!old || ago > msToMicros(event.config.answersForMs)) return undefined
  const { patch, effects } = settle(server, {}, found, old.value, event)
  const told = note('recalls', { peer: question.asked ?? '', agoMs: Math.round(microsToMs(ago)) })
  return { patch, effects: [...effects, told] }
}

const triesOf = ({ silent, refused }: Question): number => silent.length + refused.length

/**
 * Somebody’s line is full: another one is asked, or whoever waits here is refused, too. Not so a payment, which may be on its way to one
 * that was silent.
 */
export function hearRefusal(server: Service, event: On<'refuse'>): Decision {
  const { from: peer, message } = event
  const found = questionBy(server, message.id)
  if (found?.question.asked !== peer) return {}
  const { question, open } = found
  const next = { ...question, asked: null, refused: [...question.refused, peer] }
  if (triesOf(question) < event.config.callRetries) {
    const asked = askOthers(server, { open: changed(server.open, question, next) }, event)
    return { ...asked, effects: [...asked.effects, note('passedOver', { peer, next: nextOf(asked, next) })] }
  }
  const say = open.request.op === 'pay' ? sayNothing : sayNo
  const { patch, effects } = say(open.request, event, note('refusedToo', { peer }))
  return askOthers(server, { ...patch, open: without(server.open, open) }, event, effects)
}

/** Whom a question goes to now. */
const nextOf = ({ patch }: Decision, { id }: Question): string =>
  patch?.open?.flatMap(({ questions }) => questions).find((each) => each.id === id)?.asked ?? 'whoever is free first'

/** Whether it is dead, slow, or cannot be heard: there is no telling. */
export function missAnswers(server: Service, event: On<'answerTimeout'>): Decision {
  const { mono, config } = event
  const { callTimeoutMs: waitedMs, callRetries } = config
  const asked = server.open.flatMap(({ questions }) => questions.filter((each) => each.asked !== null))
  // Set off before its time, it means those that are due first.
  const due = Math.max(mono, Math.min(...asked.map(({ until }) => until)))
  const late = asked.filter(({ until }) => until <= due)
  const lost = late.filter((question) => triesOf(question) >= callRetries)
  for (const question of lost) {
    const recalled = recall(server, question, event)
    if (!recalled) continue
    const now = { ...server, ...recalled.patch }
    const others = lost.length > 1 ? missAnswers(now, event) : {}
    return {
      patch: { ...recalled.patch, ...others.patch },
      effects: [...recalled.effects, ...(others.effects ?? [])],
    }
  }
  const isLost = ({ questions }: Open) => questions.some((question) => lost.includes(question))
  const ends = server.open
    .filter(isLost)
    .map(({ request, questions }) =>
      sayNothing(
        request,
        event,
        note('givenUp', { peer: questions.find((each) => lost.includes(each))?.asked ?? '', waitedMs }),
      ),
    )
  const ended = ends.flatMap(({ patch }) => patch.ended ?? [])
  const open = late.reduce<readonly Open[]>(
    (all, question) =>
      changed(all, question, {
        ...question,
        asked: null,
        silent: [...question.silent, question.asked ?? ''],
      }),
    server.open.filter((each) => !isLost(each)),
  )
  const doubted = [...new Set([...server.doubted, ...late.flatMap(({ asked: id }) => id ?? [])])]
  const next = askOthers(server, { open, doubted, ...(ended.length > 0 && { ended }) }, event)
  const again = late.filter((question) => open.some(({ questions }) => questions.some(({ id }) => id === question.id)))
  return {
    ...next,
    effects: [
      ...next.effects,
      ...ends.flatMap(({ effects }) => effects),
      ...again.map((question) =>
        note('silent', { peer: question.asked ?? '', waitedMs, next: nextOf(next, question) }),
      ),
    ],
  }
}

import { microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, NodeId, Value } from '../../../../core/engine/protocol.ts'
import { DEFAULT_KEY, quorum } from '../definitions.ts'
import type { Asked, Ending, Node, On, OpName, Put, Task } from '../definitions.ts'
import { isSame, joinedAll, newestOf, text, withEntry } from '../versions.ts'
import type { Stored } from '../versions.ts'
import { handedOff, kept, learnMore, lingerOn, mend, rememberMissing } from './replicating.ts'
import { againOf, becomes, deadlineIn, does, firstAgain, firstDeadline, inTurn, withoutTask, withTask } from './turn.ts'
import type { Turn } from './turn.ts'

const { note, reply, send } = quorum

/**
 * A coordinator carries out operations over replicas: a read gathers R copies, a write is stored on W replicas. One that must not be
 * mistaken for older than what is there first asks for the highest version (Lynch & Shvartsman 1997).
 */

// ---------------------------------------------------------------- where an operation comes in

/** A client coordinates it itself, or leaves that to a server (DeCandia et al. 2007, §6.4). */
export const ask = inTurn((turn, { op: wish, config }: On<'op'>) => {
  const { node } = turn
  const { id, op, key = DEFAULT_KEY, value = null, to = node.near } = wish
  const asked: Asked = { id, op: op as OpName, key, value, client: null }
  if (config.coordination === 'client') return coordinate(turn, asked)
  const serial = node.count + 1
  const task = newTask(asked, 'delegated', deadlineIn(turn, config.clientTimeoutMs))
  const shown = op === 'read' ? {} : { value }
  return does(
    withTask(becomes(turn, { count: serial }), task),
    send(to, { type: 'request', id, session: node.life, serial, op, key, ...shown }),
  )
})

/** That it has been served is on disk before anything is done, so a repetition after a crash is known too. */
export const serve = inTurn((turn, { from, message, config }: On<'request'>) => {
  const { id, session, serial, op, key = DEFAULT_KEY, value = null } = message
  const { disk } = turn.node
  if (!disk) return turn
  const isRepeated = serial <= (disk.served[session] ?? 0)
  if (isRepeated && config.rules['serve-once']) return does(turn, note('recognises', { from, op }))
  const served = { ...disk, served: { ...disk.served, [session]: serial } }
  return coordinate(becomes(turn, { disk: served }), { id, op: op as OpName, key, value, client: from })
})

const newTask = (asked: Asked, phase: Task['phase'], deadline: Task['deadline']): Task => ({
  ...asked,
  phase,
  answers: [],
  storing: null,
  kept: [],
  alone: false,
  deadline,
})

const others = ({ self, members }: Node): readonly NodeId[] => members.filter((id) => id !== self)

/** A coordinator that is a replica itself asks the others, and counts its own copy at once. */
function coordinate(turn: Turn, asked: Asked): Turn {
  const { node, event } = turn
  const { id, op, key, value } = asked
  const task = newTask(asked, 'gather', deadlineIn(turn, event.config.quorumTimeoutMs))
  if (op === 'write' && event.config.versionsFrom === 'own-count') return write(turn, task, { value })
  const gets = others(node).map((to) => send(to, { type: 'get', task: id, op, key }))
  const answers = node.disk ? [{ from: node.self, stored: node.disk.copies[key] ?? null }] : []
  return gather(does(turn, ...gets), justAsked(turn, { ...task, answers }))
}

/** It has sent its questions: if it is to ask again, it knows when. */
function justAsked(turn: Turn, task: Task): Task {
  const { againAt: _, ...once } = task
  const { askAgainMs } = turn.event.config
  return askAgainMs > 0 ? { ...once, againAt: deadlineIn(turn, askAgainMs) } : once
}

/** More than there are replicas means all of them. */
const atMostAll = (wanted: number, { node }: Turn): number => Math.min(wanted, node.members.length)

// ---------------------------------------------------------------- first phase: R replicas show their copies

export const hearGot = inTurn((turn, { from, message, config }: On<'got'>) => {
  const task = turn.node.tasks[message.task]
  if (!task || (task.phase !== 'gather' && task.phase !== 'linger')) return turn
  const isKnown = task.answers.some((answer) => answer.from === from)
  if (isKnown && config.rules['count-replicas-once']) return turn
  const told = { ...task, answers: [...task.answers, { from, stored: message.stored }] }
  return task.phase === 'gather' ? gather(turn, told) : learnMore(turn, told)
})

function gather(turn: Turn, task: Task): Turn {
  const isEnough = task.answers.length >= atMostAll(turn.event.config.readQuorum, turn)
  return isEnough ? goOn(turn, task) : withTask(turn, task)
}

function goOn(turn: Turn, task: Task): Turn {
  const copies = task.answers.map(({ stored }) => stored)
  const { rules, lists } = turn.event.config
  const newest = rules['newest-answers'] ? newestOf(copies) : (copies[0] ?? null)
  const found = lists === 'join' ? joinedAll(copies) : newest
  switch (task.op) {
    case 'read':
      return read(turn, task, found)
    case 'write':
      return write(turn, task, { value: task.value })
    // What others have added since these copies were shown is not in the list that is written back.
    case 'add':
      return write(turn, task, withEntry(found, { op: task.id, value: task.value }, lists))
    case 'cas': {
      const [expected = null, next = null] = Array.isArray(task.value) ? (task.value as readonly Value[]) : []
      return (found?.value ?? null) === expected
        ? write(turn, task, { value: next })
        : finish(turn, task, { ...shown(found), value: false })
    }
  }
}

/** What may not be on a quorum yet is brought there before anybody is shown it (Attiya, Bar-Noy & Dolev 1995). */
function read(turn: Turn, task: Task, found: Stored | null): Turn {
  const { config } = turn.event
  const holders = task.answers.filter(({ stored }) => isSame(stored?.version, found?.version))
  const isSettled = holders.length >= atMostAll(config.writeQuorum, turn)
  if (!found || config.repair !== 'before-answer' || isSettled || task.alone) return finish(turn, task, shown(found))
  const told = does(turn, note('writesBack', { key: task.key, value: text(found.value) }))
  return store(told, task, found, 'repair')
}

/** Its version is higher than all that R replicas have shown. */
function write(turn: Turn, task: Task, content: Pick<Stored, 'value' | 'addedBy'>): Turn {
  const { count, life, disk } = turn.node
  const known = newestOf([...task.answers.map(({ stored }) => stored), disk?.copies[task.key] ?? null])
  const number = Math.max(count, known?.version.number ?? 0) + 1
  const stored: Stored = { version: { number, by: life }, ...content, op: task.id }
  return store(becomes(turn, { count: number }), task, stored, 'write')
}

// ---------------------------------------------------------------- second phase: W replicas keep it

function store(turn: Turn, task: Task, stored: Stored, why: Put['why']): Turn {
  const { node, event } = turn
  const { id, key } = task
  const puts = others(node).map((to) => send(to, { type: 'put', task: id, key, stored, why }))
  const disk = node.disk && kept(node.disk, key, stored, event.config)
  return confirm(does(becomes(turn, { disk }), ...puts), {
    ...justAsked(turn, task),
    phase: 'store',
    storing: stored,
    kept: node.disk ? [node.self] : [],
    deadline: deadlineIn(turn, event.config.quorumTimeoutMs),
  })
}

export const hearKept = inTurn((turn, event: On<'kept'>) => {
  const { from, message, config } = event
  if (message.why === 'handoff') return handedOff(turn, event)
  const task = turn.node.tasks[message.task]
  if (!task?.storing) return turn
  if (task.kept.includes(from) && config.rules['count-replicas-once']) return turn
  const told = { ...task, kept: [...task.kept, from] }
  return task.phase === 'store' ? confirm(turn, told) : lingerOn(turn, told)
})

const confirm = (turn: Turn, task: Task): Turn =>
  task.kept.length < atMostAll(turn.event.config.writeQuorum, turn)
    ? withTask(turn, task)
    : finish(turn, task, resultOf(task))

// ---------------------------------------------------------------- the answer

type Result = Pick<Ending, 'outcome' | 'value' | 'version'>

const shown = (found: Stored | null): Result => ({
  outcome: 'ok',
  value: found?.value ?? null,
  version: found?.version ?? null,
})

/** Of what has been stored: a read is told what it brought back, a cas that it won. */
const resultOf = ({ op, storing }: Task): Result => ({
  ...shown(storing),
  ...(op !== 'read' && { value: op === 'cas' ? true : null }),
})

const FAILED: Result = { outcome: 'failed', value: null, version: null }
const UNKNOWN: Result = { ...FAILED, outcome: 'unknown' }

/** An answer that comes after the client has given up is not waited for any more. */
export const hearAnswer = inTurn((turn, { message }: On<'response'>) => {
  const { id, outcome, value = null, version = null } = message
  const task = turn.node.tasks[id]
  return task ? finish(turn, task, { outcome, value, version }) : turn
})

/** Its client is told, and what comes late may still mend a replica. */
function finish(turn: Turn, task: Task, result: Result): Turn {
  const { node, event } = turn
  const { repair, handoffEveryMs } = event.config
  const ended = does(
    becomes(turn, { ended: [...node.ended, endingOf(task, result)] }),
    ...tell(task, result),
    ...acknowledge(node, task, result),
  )
  const lingering: Task = { ...task, phase: 'linger' }
  if (task.op === 'read') {
    const mends = repair === 'after-answer' && task.phase !== 'delegated' && result.outcome === 'ok'
    return mends ? learnMore(ended, lingering) : withoutTask(ended, task)
  }
  const mayHandOff = handoffEveryMs > 0 && node.disk !== null && task.storing !== null
  return mayHandOff ? lingerOn(ended, lingering) : withoutTask(ended, task)
}

function endingOf({ id, op, key, answers, kept: keepers, storing }: Task, result: Result): Ending {
  const won = op === 'cas' && storing !== null && result.outcome === 'ok'
  return {
    id,
    op,
    key,
    ...result,
    replaced: won ? (newestOf(answers.map(({ stored }) => stored))?.version ?? null) : null,
    answered: answers.map(({ from }) => from),
    kept: keepers,
  }
}

/** Whose write it is that nobody can tell the fate of hears nothing: that is what not knowing is like. */
function tell({ id, op, client }: Task, { outcome, value, version }: Result): readonly EngineEffect[] {
  const isShown = outcome === 'ok' && op !== 'write'
  if (client === null) return [reply(id, outcome, isShown ? value : undefined)]
  if (outcome === 'unknown') return []
  return [send(client, { type: 'response', id, outcome, ...(isShown && { value }), ...(version && { version }) })]
}

function acknowledge({ members }: Node, task: Task, { outcome }: Result): readonly EngineEffect[] {
  const { op, key, storing, kept: keepers, alone } = task
  if (outcome !== 'ok' || storing === null || alone || op === 'read') return []
  const values = { key, value: text(storing.value), copies: keepers.length, members: members.length }
  return [note('acknowledges', values)]
}

// ---------------------------------------------------------------- a question or its answer may have been lost

/** A replica that is asked twice does nothing twice, and counts once. A timer that fires early is that of the next operation. */
export const askAgain = inTurn((turn, { mono }: On<'againTimeout'>) => {
  const { tasks } = turn.node
  const until = Math.max(mono, firstAgain(tasks))
  return Object.values(tasks)
    .filter((task) => againOf(task) < Infinity && againOf(task) <= until)
    .reduce(askSilent, turn)
})

function askSilent(turn: Turn, task: Task): Turn {
  const { id, op, key, storing: stored } = task
  const heard = stored ? task.kept : task.answers.map(({ from }) => from)
  const why = op === 'read' ? 'repair' : 'write'
  const questions = others(turn.node)
    .filter((to) => !heard.includes(to))
    .map((to) => send(to, stored ? { type: 'put', task: id, key, stored, why } : { type: 'get', task: id, op, key }))
  return withTask(does(turn, note('asksAgain', { op, key }), ...questions), justAsked(turn, task))
}

// ---------------------------------------------------------------- a quorum does not come together in time

/** Everything whose time is up; a timer that fires early makes that of the next operation so. */
export const expire = inTurn((turn, { mono }: On<'deadlineTimeout'>) => {
  const { tasks } = turn.node
  const until = Math.max(mono, firstDeadline(tasks))
  return Object.values(tasks)
    .filter(({ deadline }) => deadline <= until)
    .reduce(expireOne, turn)
})

function expireOne(turn: Turn, task: Task): Turn {
  switch (task.phase) {
    case 'delegated':
      return giveUp(turn, task)
    case 'gather':
      return goOnWithoutReaders(turn, task)
    case 'store':
      return goOnWithoutWriters(turn, task)
    case 'linger':
      return letGo(turn, task)
  }
}

/** Somebody may have made the timer fire early. */
const waitedMs = ({ event }: Turn, { deadline }: Task, timeoutMs: number): number =>
  Math.round(timeoutMs + microsToMs(event.mono - deadline))

function giveUp(turn: Turn, task: Task): Turn {
  const values = { op: task.op, waitedMs: waitedMs(turn, task, turn.event.config.clientTimeoutMs) }
  return finish(does(turn, note('clientGaveUp', values)), task, UNKNOWN)
}

/** The switch of the CAP theorem: an answer that may be wrong, or none. */
function goOnWithoutReaders(turn: Turn, task: Task): Turn {
  const { readQuorum, quorumTimeoutMs, withoutQuorum } = turn.event.config
  const { op, key, answers } = task
  const needed = atMostAll(readQuorum, turn)
  const values = { op, key, count: answers.length, needed, waitedMs: waitedMs(turn, task, quorumTimeoutMs) }
  return withoutQuorum === 'refuse' || answers.length === 0
    ? finish(does(turn, note('refuses', values)), task, FAILED)
    : goOn(does(turn, note('goesOnAlone', values, 'surprising')), { ...task, alone: true })
}

/** A write that is on some replicas, though on too few, cannot be called off. */
function goOnWithoutWriters(turn: Turn, task: Task): Turn {
  const { writeQuorum, quorumTimeoutMs, withoutQuorum } = turn.event.config
  const { op, key, kept: keepers } = task
  const needed = atMostAll(writeQuorum, turn)
  const values = { op, key, count: keepers.length, needed, waitedMs: waitedMs(turn, task, quorumTimeoutMs) }
  if (withoutQuorum === 'answer' && keepers.length > 0) {
    const told = does(turn, note('acknowledgesAlone', values, 'surprising'))
    return over(finish(told, { ...task, alone: true }, resultOf(task)), task)
  }
  return op === 'read'
    ? finish(does(turn, note('refuses', values)), task, FAILED)
    : over(finish(does(turn, note('leavesOpen', values)), task, UNKNOWN), task)
}

/** Nobody else will confirm in time: who has not is who has missed it. */
const over = (turn: Turn, task: Task): Turn =>
  task.op === 'read' || !(task.id in turn.node.tasks) ? turn : letGo(turn, task)

const letGo = (turn: Turn, task: Task): Turn => (task.op === 'read' ? mend(turn, task) : rememberMissing(turn, task))

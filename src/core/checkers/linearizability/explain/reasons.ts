import { contentsReason } from './contents.ts'
import { queueReason } from './queue.ts'
import { valueReason } from './value.ts'
import { listed } from '../../strings.ts'
import { answerText, briefText, clientText, sessionOf, whenAnswered } from '../../operation-strings.ts'
import type { Refutation } from './refutation.ts'
import { wasRefused, isRead, numberOf } from '../problem.ts'
import type { Call } from '../../history.ts'

/** One sentence: what was answered, and what speaks against it. */
export const reasonOf = (refutation: Refutation): string =>
  `${answerText(refutation.culprit)}, but ${special(refutation) ?? general(refutation)}.`

function special(refutation: Refutation): string | null {
  switch (refutation.known.model) {
    case 'register':
    case 'cas-register':
      return valueReason(refutation)
    case 'kv':
    case 'list':
    case 'set':
      return contentsReason(refutation)
    case 'counter':
      return sumReason(refutation)
    case 'mutex':
      return lockReason(refutation)
    case 'fifo-queue':
    case 'unordered-queue':
      return queueReason(refutation)
    default:
      return null
  }
}

function general({ culprit, part, places }: Refutation): string {
  const others = part.filter((call) => call !== culprit)
  const last = places.at(-1)
  const tried = last === undefined ? '' : `; put last in the longest order there is, ${last.why}`
  if (others.length === 0) return `nothing that the others asked could bring that about${tried}`
  const all = others.length <= 4 ? listed(others.map(briefText)) : `${others.length} other operations`
  return `no order of it and ${all} explains every answer and agrees with real time${tried}`
}

/** Why a lock was not there to be taken, or given back. */
function lockReason({ known, culprit }: Refutation): string | null {
  const { calls } = known
  if (wasRefused(culprit)) return null
  if (culprit.does === 'release') {
    const isHeld = calls.some(
      ({ does, outcome, output }) => does === 'acquire' && (outcome !== 'ok' || output !== false),
    )
    return isHeld ? null : 'nobody had ever acquired the lock'
  }
  const holder = calls.findLast(
    (call) =>
      call !== culprit &&
      call.does === 'acquire' &&
      call.outcome === 'ok' &&
      !wasRefused(call) &&
      !calls.some(
        (other) => other.does === 'release' && sessionOf(other) === sessionOf(call) && other.start > call.start,
      ),
  )
  if (holder === undefined) return null
  return `${clientText(holder)} had held the lock since its acquire returned ${whenAnswered(holder)}, and had not called release yet`
}

/** Why a counter cannot have shown what the culprit saw: too little, too much, or less than somebody had seen before. */
function sumReason({ known, culprit }: Refutation): string | null {
  if (!isRead(culprit) || known.initial === 'any') return null
  const first = numberOf(known.initial.value)
  const seen = numberOf(culprit.output)
  const adds = known.calls.filter((call) => !isRead(call) && call.start < culprit.end)
  const least = sum(first, adds, (call) => numberOf(call.input) < 0 || call.end < culprit.start)
  const most = sum(first, adds, (call) => numberOf(call.input) > 0 || call.end < culprit.start)
  if (seen < least) return `what had been added before that read was called makes at least ${least}`
  if (seen > most) return `with all that had been asked for by then it was ${most} at most`
  const isRising = adds.every(({ input }) => numberOf(input) >= 0)
  const higher = known.calls.find((call) => isRead(call) && call.end < culprit.start && numberOf(call.output) > seen)
  if (!isRising || higher === undefined) return null
  return `${briefText(higher)} had answered ${numberOf(higher.output)} ${whenAnswered(higher)}, and nothing was taken away since`
}

const sum = (first: number, adds: readonly Call[], counts: (call: Call) => boolean): number =>
  adds.filter(counts).reduce((total, { input }) => total + numberOf(input), first)

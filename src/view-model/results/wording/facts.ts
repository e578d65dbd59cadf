import type { OperationRecord } from '#core/engine/world.ts'
import { plural } from '#lib/format-text.ts'
import { describeClientRequest, describeClientWrite, spellOutSmallCount } from '#view-model/narration/phrases.ts'
import { humanizeIdsAndTimes, narrateEvent } from '#view-model/scene/text/event-sentences.ts'
import { formatResponseValue, isReadOnlyOp } from '#view-model/scene/text/requests.ts'
import type { Fact, Finding } from '../finding/finding.ts'
import type { Context } from './context.ts'

/** Says what has happened, without the reason. Each clause has no capital and no final period. */

type FactOf<Kind extends Fact['is']> = Extract<Fact, { readonly is: Kind }>

/** Makes a clause of a sentence by a checker or a protocol, so that a reason can follow it. */
export const toClause = (sentence: string): string => sentence.trim().replace(/\.$/, '')

export function describeFact(finding: Finding, context: Context): string {
  const { fact, at, nodes, verdict, note } = finding
  const { plan, from, run, names, formatDuration } = context

  switch (fact.is) {
    case 'lostWrites':
      return `${nameWrites(fact.writes, context)} got an OK, but ${plural(fact.writes.length, 'is', 'are')} lost`
    case 'unavailableWrites':
      return describeUnavailable(fact, context)
    case 'violation':
      return toClause(
        humanizeIdsAndTimes(verdict?.again?.why ?? verdict?.whyParts?.finding ?? verdict?.why ?? '', plan),
      )
    case 'rivals':
      return describeRivals(finding, context)
    case 'takeover':
      return `${names(...nodes)} took over as ${plan.protocol.leaderTitle ?? 'leader'} after ${formatDuration(at - from)}`

    case 'divergence': {
      const [left, right] = fact.sides
      return `${names(...left)} ${plural(left.length, 'stores', 'store')} other data than ${names(...right)}`
    }
    case 'convergence':
      if (nodes.length === 0) return 'the replicas have converged'
      return `${names(...nodes)} ${plural(nodes.length, 'has', 'have')} caught up`

    case 'success':
    case 'failure':
    case 'timeout':
    case 'noResponse':
    case 'otherValue':
      return `${describeClientRequest(fact.request.client, fact.request.op, plan)} ${describeResponse(fact, finding, context)}`

    case 'output': {
      const phrase = `${fact.phrase} ${fact.value}`.trim()
      const output = `${names(...nodes)} ${nodes.length > 1 ? phrase : toSingular(phrase)}`
      return fact.usual === undefined ? output : `${output} instead of ${fact.usual}`
    }
    case 'noOutput':
      return `${names(...nodes)} ${plural(nodes.length, 'does', 'do')} not ${fact.phrase}${fact.isRepeat ? ' again' : ''}`
    case 'late': {
      const work = describeFact({ ...finding, fact: fact.work }, context)
      return `${work} ${formatDuration(fact.by)} later than without this ${context.isOtherEdit ? 'change' : 'fault'}`
    }

    case 'skipped':
      return `at that time ${humanizeIdsAndTimes(fact.reason, plan)}`
    case 'futile': {
      const { usual } = fact
      const cause =
        usual.why === 'refused'
          ? `${names(usual.to)} was down`
          : `${names(usual.from)} was cut off from ${names(usual.to)}`
      return `the dropped ${context.formatMessage(usual.message)} would not have arrived anyway: ${cause}`
    }
    case 'redundant':
      return 'that was already the case'
    case 'separated':
      return 'a partition already blocks that link'
    case 'unmatched':
      return 'this fault waits for a matching message, and the algorithm sends none'
    case 'unneeded':
      return 'no request depends on it'
    case 'reaction':
      return note ? toClause(narrateEvent(note, { plan, trace: run.source.timeline.trace })) : ''
  }
}

/** Returns `Ana’s x = 2`, or `three writes by Ana and Ben`. */
function nameWrites(writes: readonly OperationRecord[], { plan, names }: Context): string {
  const [first, ...others] = writes
  if (first && others.length === 0) return describeClientWrite(first, plan)
  return `${spellOutSmallCount(writes.length)} writes by ${names(...writes.map(({ client }) => client))}`
}

function describeUnavailable({ writes, holders, leader }: FactOf<'unavailableWrites'>, context: Context): string {
  const { plan, names } = context
  const subject = nameWrites(writes, context)
  const pronoun = plural(writes.length, 'it', 'them')
  const copies = `only ${names(...holders)}, which ${plural(holders.length, 'has', 'have')} crashed, ${plural(holders.length, 'stores', 'store')} ${pronoun}`
  if (leader === undefined) return `${subject} got an OK, but ${copies}`

  const title = plan.protocol.leaderTitle ?? 'leader'
  return `${subject} got an OK, but ${names(leader)} is ${title} without ${pronoun}: ${copies}`
}

function describeRivals({ nodes, duration }: Finding, { plan, names, formatDuration }: Context): string {
  const role = `${nodes.length > 2 ? 'all' : 'both'} ${plan.protocol.leaderTitle ?? 'able to accept writes'}`
  if (duration === undefined) return `${names(...nodes)} are ${role}`
  return `${names(...nodes)} were ${role} for ${duration === 0 ? 'an instant' : formatDuration(duration)}`
}

function describeResponse(
  fact: Extract<Fact, { readonly request: OperationRecord }>,
  { kind, at }: Finding,
  { plan, run, from, names, formatDuration }: Context,
): string {
  const { client, op, value, calledAt } = fact.request
  const isInDoubt = kind === 'outcome-unknown' && !isReadOnlyOp(op, plan.protocol)
  const doubt = isInDoubt ? `, and ${names(client)} cannot tell whether it took effect` : ''

  switch (fact.is) {
    case 'success':
      return kind === 'recovered' && calledAt < from
        ? `succeeds after waiting ${formatDuration(at - calledAt)}`
        : 'succeeds'
    case 'failure':
      return 'fails'
    case 'timeout':
      return `times out${doubt}`
    case 'noResponse':
      return `gets no response${doubt}`
    case 'otherValue': {
      // A lookup returns the id of a server.
      const format = (response: typeof value) => {
        const server = run.serversAt(at).find(({ id }) => id === response)
        return server ? names(server.id) : formatResponseValue(response)
      }
      return `returns ${format(value)} instead of ${format(fact.usual)}`
    }
  }
}

/** Turns the verb phrase `enter the critical section` into `enters the critical section`. */
const toSingular = (phrase: string): string =>
  phrase.replace(/^\w+/, (verb) => verb + (/(s|sh|ch)$/.test(verb) ? 'es' : 's'))

import type { Finding, Review, Statement, Wording } from '#engine/simulator/protocol/results.ts'
import { because } from '../causes.ts'
import { isClockFault, type Context } from '../context.ts'
import { explainDelay, findUsualRequest } from '../requests.ts'
import { explainToleratedMessage } from '../tolerance.ts'
import { explainRuleOff, explainUnsafeStep } from '../unsafe.ts'
import { findResponse, getRunningLeaders, type LeaderAlgorithm } from './algorithm.ts'
import { explainCandidacy, explainRecovery, explainSlowerQuorum, explainSuccess, reviewReach } from './progress.ts'
import { explainUnserved, findStall, findUnreachedLeader } from './stalls.ts'
import { explainRepeatedTakeovers, explainStepDown, explainTakeover } from './takeovers.ts'

/** The `review` and `explain` that protocols with a leader share. */

export function reviewWithLeader<S>(finding: Finding, context: Context<S>, algorithm: LeaderAlgorithm<S>): Review {
  const { kind, what, at } = finding
  if (what.is === 'takeover') return isOutdated(finding, context, algorithm) ? 'dismiss' : undefined
  if (what.is === 'noDifference' && !context.actionIsRepair && !isClockFault(context))
    return reviewReach(context, algorithm)
  if (kind !== 'blocked') return undefined

  // A result waits until the run has shown its reason.
  const stall = findStall(finding, context, algorithm) ?? findUnreachedLeader(finding, context, algorithm)
  return stall && stall.at > at ? { at: stall.at } : undefined
}

/** A server that restarts in an old epoch only believes that it is the leader. */
function isOutdated<S>({ at, nodes }: Finding, context: Context<S>, algorithm: LeaderAlgorithm<S>): boolean {
  const leaders = getRunningLeaders(at, context, algorithm)
  const leader = leaders.find(({ id }) => nodes.includes(id))
  if (!leader) return false

  const { voters } = algorithm.getElectionQuorum(leader)
  return leaders.some((other) => voters.includes(other.id) && algorithm.getEpoch(other) > algorithm.getEpoch(leader))
}

export function explainWithLeader<S>(
  statement: Statement,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): Wording | undefined {
  const { kind, what } = statement
  if (what.is === 'takeover') return explainTakeover(statement, what.former, context, algorithm)
  if (what.is === 'repeatedTakeovers') return explainRepeatedTakeovers(statement, context, algorithm)
  if (what.is === 'stepDown') return explainStepDown(statement, context, algorithm)
  if (what.is === 'stateEntered') return explainCandidacy(statement, context, algorithm)

  switch (kind) {
    case 'lost-write':
    case 'violation':
      return explainUnsafe(statement, context, algorithm)
    case 'blocked':
    case 'rejected':
      return explainUnserved(statement, context, algorithm)
    case 'different-result':
      return explainOtherValue(statement, context)
    case 'delayed':
      return explainDelay(statement, context) ?? explainSlowerQuorum(statement, context, algorithm)
    case 'tolerated':
      return explainToleratedMessage(statement, context, algorithm) ?? explainSuccess(statement, context, algorithm)
    case 'recovered':
      return explainRecovery(statement, context, algorithm)
    default:
      return undefined
  }
}

function explainUnsafe<S>(
  statement: Statement,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): Wording | undefined {
  const { unsafeSteps = {}, unsafeRules = {}, shortFacts = {} } = algorithm
  const fact = statement.kind === 'violation' ? shortFacts[statement.check ?? ''] : undefined
  const short = { ...statement, fact: fact ?? statement.fact }
  const text = explainUnsafeStep(short, unsafeSteps, context) ?? explainRuleOff(short, unsafeRules, context) ?? fact
  return text && { text, remark: fact && statement.fact }
}

/** Returns `rule` with the `guarantee` that follows from it, which holds only if all safety rules are on. */
export const withGuarantee = (rule: string, guarantee: string, rules: Readonly<Record<string, boolean>>): string =>
  Object.values(rules).every(Boolean) ? `${rule} ${guarantee}` : `${rule} but does no harm in this run`

/** Names the write that makes a read differ. A message that one follower lacks is not the reason. */
export function explainOtherValue({ fact, at, request }: Statement, context: Context): string {
  const { run, names, formatRequest } = context
  const server = findResponse(request, context)?.from
  if (request?.op.op !== 'read' || server === undefined) return fact

  const values = [request.value, findUsualRequest(request, context)?.value]
  const write = run
    .worldAt(at)
    .operations.findLast(({ op }) => op.op === 'write' && op.key === request.op.key && values.includes(op.value))
  const isApplied = write?.op.value === request.value
  // If the server has answered that write, another one has overwritten it.
  if (!write || (!isApplied && findResponse(write, context)?.from === server)) return fact

  const verb = isApplied ? 'already applied' : 'not applied'
  return because(fact, `${names(server)} had ${verb} ${names(write.client)}’s ${formatRequest(write)}`)
}

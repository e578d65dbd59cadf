import type { Micros, NodeState, Value } from '#core/engine/protocol.ts'
import type { CounterfactualClaim, CounterfactualFinding } from '../claims.ts'
import { findSameClaim } from '../comparators/comparator.ts'
import {
  verifyResendDelay,
  verifyRedundantEditClaim,
  verifyNoEffectReason,
  findEditInScript,
  getEditTimeUs,
  isRedundantEdit,
  type ClaimContext,
} from './no-effect-checks.ts'
import { verifyImpactClaim } from './impact-checks.ts'
import type { AppliedScriptEdit } from './edited-runs.ts'
import type { TestOracleClientCall, RunOracle } from './run-oracle.ts'
import { hasSameJsonText } from '#core/engine/scenario/user-edits.ts'

/** Checks an edit's reported effect against independent replays. Returns each false or missing statement. */
export function verifyEditEffect(
  { effect, now, without }: CounterfactualFinding,
  actual: RunOracle,
  counterfactual: RunOracle,
  at: Micros,
  edit: AppliedScriptEdit,
): readonly string[] {
  const context = { run: actual, other: counterfactual, at, edit }
  const other = { run: counterfactual, other: actual, at, edit }
  const verifyAll = (claims: readonly CounterfactualClaim[], claimContext: ClaimContext) =>
    claims.flatMap((claim) => {
      const result = verifyClaim(claim, claimContext)
      return result === true ? [] : [`${JSON.stringify(claim)}: ${JSON.stringify(result)}`]
    })
  const hasClaim = (...kinds: readonly CounterfactualClaim['is'][]) => now.some(({ is }) => kinds.includes(is))
  // A claim attributed to the edit must be false without it. Guarantees and impact are not checked.
  const misattributed = now.filter((claim) => {
    const isUnattributed = without.length === 0 || effect === 'nothing' || findSameClaim(claim, without) !== undefined
    if (isUnattributed || ['impact', 'guarantee'].includes(claim.is)) return false
    // "Only X leads" is a valid difference even if X leads in both runs.
    return (claim.is !== 'leaders' || !isSoleLeaderClaim(claim, without)) && verifyClaim(claim, other) === true
  })
  // A claim about both runs ("anyway") must have become true after the edit.
  const wasTrueBefore = (claim: CounterfactualClaim) =>
    verifyClaim(claim, { ...context, at: getEditTimeUs(edit) - 1 }) === true
  const stale = now.filter(
    (claim) =>
      effect === 'nothing' &&
      (claim.is === 'writes' || (claim.is === 'impact' && !wasTrueBefore({ ...claim, count: 0 }))) &&
      wasTrueBefore(claim),
  )
  const lost = actual.lostAt(at)
  const isHidden = effect === 'prevented' && lost.length > 0 && !hasClaim('writes', 'takesOver')
  const claimsNoEffect = hasClaim('unchanged', 'unharmed') || (hasClaim('unnoticed') && at >= actual.plan.endsAt)
  const claimsNoOp = hasClaim('already', 'notApplied')
  return [
    ...verifyAll(now, context),
    ...verifyAll(without, other),
    ...misattributed.map((claim) => `${JSON.stringify(claim)} is also true without the edit`),
    ...stale.map((claim) => `${JSON.stringify(claim)} was already true before the edit`),
    ...(isHidden ? [`it hides ${lost.length} lost writes`] : []),
    ...(claimsNoEffect ? findCopyCountDifferences(actual, counterfactual, at).slice(0, 1) : []),
    ...(effect === 'nothing' && !claimsNoOp && isRedundantEdit(actual, edit) ? ['the edit was redundant'] : []),
  ]
}

const isSoleLeaderClaim = (
  { nodes }: Extract<CounterfactualClaim, { is: 'leaders' }>,
  others: readonly CounterfactualClaim[],
): boolean => others.some((claim) => claim.is === 'leaders' && claim.nodes.length > nodes.length)

/** Returns a message for each write that has a different number of copies in the two runs. */
const findCopyCountDifferences = (a: RunOracle, b: RunOracle, at: Micros): readonly string[] =>
  [...a.writesAt(at)].flatMap(([op, status]) => {
    const [count, otherCount] = [a, b].map((run) => run.holdersOf(op, at).length)
    const isKept = status === 'kept' && b.writesAt(at).get(op) === 'kept'
    return isKept && count !== otherCount ? [`${op} is on ${count} servers, not on ${otherCount}`] : []
  })

/** Returns a node's stored key-value pairs, without log indexes. */
function getStoredValues(run: RunOracle, id: string, at: Micros): readonly (readonly [string, Value])[] {
  const node = run.nodesAt(at).get(id)
  const copies = node ? run.plan.protocol.replica(node) : []
  return copies
    .filter(({ state }) => state !== 'undone')
    .map(({ key, value }) => [key.split('[')[0] ?? '', value] as const)
}

/** Returns the response to a call, including a late one. */
function getOracleResponse(run: RunOracle, { op, outcome, value, returnedAt }: TestOracleClientCall, at: Micros) {
  const late = run.lateResponseTo(op.id, at)
  const response = late ? { outcome: late.outcome, value: late.value } : { outcome, value }
  const { outcome: is } = response
  const kind = is === 'unknown' ? 'none' : is === 'open' || is === 'ok' ? is : 'failed'
  return { outcome: kind, ...(is === 'ok' && { value: response.value }), at: late?.at ?? returnedAt }
}

/** Returns `true` if the claim holds, otherwise the actual data for the failure message. */
function verifyClaim(claim: CounterfactualClaim, context: ClaimContext): unknown {
  const { run, other, at, edit } = context
  const getResponse = (oracle: RunOracle, id: string) => {
    const call = oracle.callsAt(at).find(({ op }) => op.id === id)
    return call && getOracleResponse(oracle, call, at)
  }
  const nodesInRun = run.nodesAt(at)
  const nodesInOther = other.nodesAt(at)
  const eventsOf = (oracle: RunOracle, id: string) => oracle.serializeNodeEvents(id, getEditTimeUs(edit), at)
  const affectedNodes = () => [...nodesInRun.keys()].filter((id) => eventsOf(run, id) !== eventsOf(other, id))
  switch (claim.is) {
    case 'impact':
      return verifyImpactClaim(run, at, claim.count)
    case 'writes':
      return verifyWritesClaim(claim, run, at)
    case 'guarantee':
      // Only protocol invariants are verified here; other guarantees are compared with the checkers.
      if (!run.isProtocolInvariant(claim.guaranteeId)) return true
      if (claim.holds === null) return !run.isViolatedAt(claim.guaranteeId, at) || 'it is broken'
      // A liveness guarantee does not hold while something waits. The checkers decide whether the wait is final.
      if (run.isWaitingAt(claim.guaranteeId, at)) return !claim.holds || 'something is waiting'
      return run.isViolatedAt(claim.guaranteeId, at) !== claim.holds || 'the oracle disagrees'
    case 'leaders': {
      const [from, to] = claim.during ?? []
      if (from === undefined)
        return hasSameJsonText(run.effectiveLeadersAt(at), claim.nodes) || run.effectiveLeadersAt(at)
      const after = run.leaderChanges.find((change) => change.at > from && change.at <= at)?.at
      const isWhole = to === undefined || after === to
      return (hasSameJsonText(run.leadersAt(from), claim.nodes) && isWhole) || { led: run.leadersAt(from), after }
    }
    case 'competingCandidates':
      return claim.nodes.every((id) => run.hasRoleAt('candidate', id, at)) || 'they are not all candidates'
    case 'takesOver': {
      const first = run.leaderChanges.find(({ leaders }) => leaders.includes(claim.node))
      const ledInOther = other.leaderChanges.some((change) => change.at <= at && change.leaders.includes(claim.node))
      const groups = new Map(run.serversAt(0).map((node) => [node.id, run.plan.protocol.view(node).group]))
      const rivals = first?.leaders.filter((id) => groups.get(id) === groups.get(claim.node)) ?? []
      const isBeside = first !== undefined && rivals.length > 1 === claim.hasRival
      return (isBeside && first.at <= at && !ledInOther) || { first, ledInOther }
    }
    case 'response': {
      const { at: _, ...response } = getResponse(run, claim.op.id) ?? {}
      return hasSameJsonText(response, claim.answer) || response
    }
    case 'successCount': {
      const [inRun, inOther] = [run, other].map((oracle) =>
        oracle.callsAt(at).filter(({ client }) => client === (claim.client ?? client)),
      )
      const [count = 0, otherCount = 0] = [inRun, inOther].map(
        (calls) => calls?.filter(({ outcome }) => outcome === 'ok').length,
      )
      const isLate = inRun?.some(({ op }) => run.lateResponseTo(op.id, at)?.outcome === 'ok')
      const isTrue = count === claim.count && otherCount - count === claim.shortfall && otherCount > count
      return (isTrue && isLate === (claim.isLate === true)) || { count, otherCount, isLate }
    }
    case 'latency': {
      const [inRun = 0, inOther = 0] = [run, other].map((oracle) => getResponse(oracle, claim.op.id)?.at)
      return inRun - inOther === claim.laterBy || { inRun, inOther }
    }
    case 'storedValues': {
      const values = getStoredValues(run, claim.node, at).flatMap(([key, value]) => (key === claim.key ? [value] : []))
      return hasSameJsonText(values, claim.values) || values
    }
    case 'writeCount':
      return getStoredValues(run, claim.node, at).length === claim.count || getStoredValues(run, claim.node, at).length
    case 'label': {
      const node = nodesInRun.get(claim.node)
      const label = node && run.plan.protocol.view(node).label
      return (node?.up === 'up' && label === claim.label) || label
    }
    case 'copies': {
      const on = claim.writes.map(({ op }) => run.holdersOf(op.id, at).toSorted())
      return on.every((holders) => hasSameJsonText(holders, claim.on.toSorted())) || on
    }
    case 'notApplied': {
      const done = run.trace.find(
        (event) =>
          event.kind === 'script' && event.at <= at && run.plan.script[event.line] === findEditInScript(run, edit),
      )
      if (claim.reason === undefined) return done === undefined || done
      if (done?.kind === 'script') return (!done.applied && done.reason === claim.reason) || done
      return at >= run.plan.endsAt || 'it may yet apply'
    }
    case 'already':
      return verifyRedundantEditClaim(context)
    case 'resent':
      return verifyResendDelay(claim, context)
    case 'noClock': {
      const seen = [run, other].map((oracle) => [
        oracle.serversAt(at).map((node) => oracle.plan.protocol.replica(node)),
        oracle.callsAt(at),
      ])
      return (edit.intervention.do === 'skew' && hasSameJsonText(seen[0], seen[1])) || affectedNodes()
    }
    case 'unchanged': {
      const ups = [nodesInRun, nodesInOther].map((nodes) =>
        [...nodes.values()].map(({ id, up }) => `${id} ${up}`).toSorted(),
      )
      const isIdle = claim.because ? verifyNoEffectReason(claim.because, context) : true
      const affected = affectedNodes()
      return (affected.length === 0 && hasSameJsonText(ups[0], ups[1]) && isIdle) || { affected, ups }
    }
    case 'unnoticed': {
      const touched = new Set<unknown>(Object.values(edit.intervention).flat(2))
      return affectedNodes().every((id) => touched.has(id)) || affectedNodes()
    }
    case 'unharmed': {
      const different = run.callsAt(at).filter((call) => {
        const inRun = getOracleResponse(run, call, at).outcome
        const inOther = getResponse(other, call.op.id)?.outcome
        return inOther !== undefined && (inRun === 'ok') !== (inOther === 'ok')
      })
      const losses = [run, other].map((oracle) => oracle.lostAt(at).length)
      // Ignore leadership differences that are only a small shift in time.
      const hasSameLeaders = [-0.5, 0, 0.5].some((seconds) => {
        const time = at + Math.round(seconds * 1000 * run.plan.pace)
        return hasSameJsonText(run.effectiveLeadersAt(time), other.effectiveLeadersAt(time))
      })
      const isEquivalent = losses[0] === losses[1] && (run.plan.protocol.leaderTitle === null || hasSameLeaders)
      return (different.length === 0 && isEquivalent) || { different, losses, hasSameLeaders }
    }
  }
}

type WritesClaim = Extract<CounterfactualClaim, { is: 'writes' }>

/** Verifies that exactly the claimed writes have the outcome. Returns `true` or the actual outcomes. */
function verifyWritesClaim(claim: WritesClaim, run: RunOracle, at: Micros): unknown {
  const { outcome, writer, writes } = claim
  const calls = run.callsAt(at)
  const outcomeOf = (id: string) => {
    const call = calls.find(({ op }) => op.id === id)
    return call?.outcome === 'open' ? 'waits' : call && getOutcome(run, id, at)
  }
  const ids = writes.map(({ op }) => op.id).toSorted()
  const clientOf = (id: string) => calls.find(({ op }) => op.id === id)?.client
  // A claim that one client lost writes must cover all lost writes. A single write is checked alone.
  const actual =
    ids.length === 1
      ? ids.filter((id) => outcomeOf(id) === outcome)
      : [...run.writesAt(at).keys()]
          .filter((id) => outcome === 'lost' || writer === undefined || clientOf(id) === writer)
          .filter((id) => outcomeOf(id) === outcome)
          .toSorted()
  const areFromOneClient = writer === undefined || ids.every((id) => clientOf(id) === writer)
  const isTrue = actual.join() === ids.join() && areFromOneClient && isOnDisks(claim, run, at)
  return isTrue || { actual, is: ids.map(outcomeOf) }
}

function isOnDisks({ writes, on = [] }: WritesClaim, run: RunOracle, at: Micros): boolean {
  if (on.length === 0) return true
  const ids = new Set<string | undefined>(writes.map(({ op }) => op.id))
  const storesWrite = (node: NodeState) =>
    run.plan.protocol.replica(node).some(({ op, state }) => state !== 'undone' && ids.has(op))
  const disks = run.serversAt(at).flatMap((node) => (node.up === 'down' && storesWrite(node) ? node.id : []))
  return disks.toSorted().join() === on.join()
}

function getOutcome(run: RunOracle, id: string, at: Micros): WritesClaim['outcome'] {
  const status = run.writesAt(at).get(id)
  if (status === undefined) return 'unacknowledged'
  if (run.lostAt(at).includes(id)) return 'lost'
  if (status === 'onDeadDisk' || status === 'gone') return 'outOfReach'
  return run.atRiskAt(at).includes(id) ? 'atRisk' : status
}

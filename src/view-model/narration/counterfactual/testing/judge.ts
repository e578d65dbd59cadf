import type { Micros, Value } from '../../../../core/engine/protocol.ts'
import type { Claim, Finding } from '../claims.ts'
import { isSame, twinOf } from '../topics.ts'
import { againTruth, alreadyTruth, idleTruth, lineOf, sinceOf, wasSoBefore, type Case } from './causes.ts'
import { writesTruth } from './fate.ts'
import { stakeTruth } from './stakes.ts'
import type { Done } from './stories.ts'
import type { Call, Witness } from './witness.ts'

/** What is false in a finding, or hidden by it; empty where all of it is true. */
export function objectionsTo(
  { speaks, now, without }: Finding,
  here: Witness,
  there: Witness,
  at: Micros,
  act: Done,
): readonly string[] {
  const [yours, other] = [
    { run: here, other: there, at, act },
    { run: there, other: here, at, act },
  ]
  const against = (claims: readonly Claim[], of: Case) =>
    claims.flatMap((claim) => {
      const truth = truthOf(claim, of)
      return truth === true ? [] : [`${JSON.stringify(claim)}: ${JSON.stringify(truth)}`]
    })
  const told = (...kinds: readonly Claim['is'][]) => now.some(({ is }) => kinds.includes(is))
  // `So …` is followed by what is not so without the act. What is promised, or at stake, cannot always be judged from outside.
  const blamed = now.filter((claim) => {
    const isOpen = without.length === 0 || speaks === 'nothing' || twinOf(claim, without) !== undefined
    if (isOpen || ['stake', 'promise'].includes(claim.is)) return false
    // That nobody else leads is news of who leads in both.
    return (claim.is !== 'leads' || !isAlone(claim, without)) && truthOf(claim, other) === true
  })
  // `… all the same` tells of what has come to pass since.
  const isOld = (claim: Claim) => truthOf(claim, { ...yours, at: sinceOf(act) - 1 }) === true
  const old = now.filter(
    (claim) =>
      speaks === 'nothing' &&
      (claim.is === 'writes' || (claim.is === 'stake' && !isOld({ ...claim, count: 0 }))) &&
      isOld(claim),
  )
  const lost = here.lostAt(at)
  const isHidden = speaks === 'rescue' && lost.length > 0 && !told('writes', 'takesOver')
  const isNothing = told('unchanged', 'unharmed') || (told('unnoticed') && at >= here.plan.endsAt)
  const isUndone = told('already', 'unfit')
  return [
    ...against(now, yours),
    ...against(without, other),
    ...blamed.map((claim) => `${JSON.stringify(claim)} is so without the act, too`),
    ...old.map((claim) => `${JSON.stringify(claim)} was so before`),
    ...(isHidden ? [`it hides ${lost.length} lost writes`] : []),
    ...(isNothing ? copiesApart(here, there, at).slice(0, 1) : []),
    ...(speaks === 'nothing' && !isUndone && wasSoBefore(here, act) ? ['it was so before the act'] : []),
  ]
}

const isAlone = ({ who }: Extract<Claim, { is: 'leads' }>, others: readonly Claim[]): boolean =>
  others.some((each) => each.is === 'leads' && each.who.length > who.length)

/** Writes of which one of two runs has more copies. */
const copiesApart = (here: Witness, there: Witness, at: Micros): readonly string[] =>
  [...here.writesAt(at)].flatMap(([op, fate]) => {
    const [some, more] = [here, there].map((run) => run.holdersOf(op, at).length)
    const isKept = fate === 'kept' && there.writesAt(at).get(op) === 'kept'
    return isKept && some !== more ? [`${op} is on ${some} servers, not on ${more}`] : []
  })

/** What a node has, places in a log left aside. */
function heldBy(run: Witness, id: string, at: Micros): readonly (readonly [string, Value])[] {
  const node = run.nodesAt(at).get(id)
  const copies = node ? run.plan.protocol.replica(node) : []
  return copies
    .filter(({ state: fate }) => fate !== 'undone')
    .map(({ key, value }) => [key.split('[')[0] ?? '', value] as const)
}

/** What was heard, in time or not. */
const heardIn = (run: Witness, { op, outcome, value, returnedAt }: Call, at: Micros) => {
  const late = run.lateAnswerTo(op.id, at)
  const told = late ? { outcome: late.outcome, value: late.value } : { outcome, value }
  const { outcome: is } = told
  const heard = is === 'unknown' ? 'none' : is === 'open' || is === 'ok' ? is : 'failed'
  return { outcome: heard, ...(is === 'ok' && { value: told.value }), at: late?.at ?? returnedAt }
}

/** True, or what is so instead. */
function truthOf(claim: Claim, test: Case): unknown {
  const { run, other, at, act } = test
  const told = (each: Witness, id: string) => {
    const call = each.callsAt(at).find(({ op }) => op.id === id)
    return call && heardIn(each, call, at)
  }
  const [here, there] = [run.nodesAt(at), other.nodesAt(at)]
  const moved = () =>
    [...here.keys()].filter((id) => run.lifeOf(id, sinceOf(act), at) !== other.lifeOf(id, sinceOf(act), at))
  switch (claim.is) {
    case 'stake':
      return stakeTruth(run, at, claim.count)
    case 'writes':
      return writesTruth(claim, run, at)
    case 'promise':
      // What else the panel promises is compared with what it says.
      if (!run.isPromised(claim.promise)) return true
      if (claim.holds === null) return !run.hasBroken(claim.promise, at) || 'it is broken'
      return run.hasBroken(claim.promise, at) !== claim.holds || 'it is otherwise'
    case 'leads': {
      const [from, to] = claim.during ?? []
      if (from === undefined) return isSame(run.inOfficeAt(at), claim.who) || run.inOfficeAt(at)
      const after = run.reigns.find((reign) => reign.at > from && reign.at <= at)?.at
      const isWhole = claim.who.length < 2 || after === to
      return (isSame(run.leadersAt(from), claim.who) && isWhole) || { led: run.leadersAt(from), after }
    }
    case 'rivals':
      return claim.who.every((id) => run.looksLike('candidate', id, at)) || 'they do not stand'
    case 'takesOver': {
      const first = run.reigns.find(({ who }) => who.includes(claim.who))
      const ledThere = other.reigns.some((reign) => reign.at <= at && reign.who.includes(claim.who))
      const isBeside = first !== undefined && first.who.length > 1 === claim.beside
      return (isBeside && first.at <= at && !ledThere) || { first, ledThere }
    }
    case 'answer': {
      const { at: _, ...heard } = told(run, claim.op.id) ?? {}
      return isSame(heard, claim.answer) || heard
    }
    case 'answers': {
      const [mine, theirs] = [run, other].map((each) =>
        each.callsAt(at).filter(({ client }) => client === (claim.client ?? client)),
      )
      const [some = 0, more = 0] = [mine, theirs].map(
        (calls) => calls?.filter(({ outcome }) => outcome === 'ok').length,
      )
      const isLate = mine?.some(({ op }) => run.lateAnswerTo(op.id, at)?.outcome === 'ok')
      const isTrue = some === claim.count && more - some === claim.fewer && more > some
      return (isTrue && isLate === (claim.isLate === true)) || { some, more, isLate }
    }
    case 'takes': {
      const [mine = 0, theirs = 0] = [run, other].map((each) => told(each, claim.op.id)?.at)
      return mine - theirs === claim.laterBy || { mine, theirs }
    }
    case 'holds': {
      const values = heldBy(run, claim.node, at).flatMap(([key, value]) => (key === claim.key ? [value] : []))
      return isSame(values, claim.values) || values
    }
    case 'has':
      return heldBy(run, claim.node, at).length === claim.count || heldBy(run, claim.node, at).length
    case 'shows': {
      const node = here.get(claim.node)
      const label = node && run.plan.protocol.view(node).label
      return (node?.up === 'up' && label === claim.label) || label
    }
    case 'copies': {
      const on = claim.writes.map(({ op }) => run.holdersOf(op.id, at).toSorted())
      return on.every((each) => isSame(each, claim.on.toSorted())) || on
    }
    case 'unfit': {
      const done = run.trace.find(
        (event) => event.kind === 'script' && event.at <= at && run.plan.script[event.line] === lineOf(run, act),
      )
      if (claim.reason === undefined) return done === undefined || done
      if (done?.kind === 'script') return (!done.applied && done.reason === claim.reason) || done
      return at >= run.plan.endsAt || 'it may yet apply'
    }
    case 'already':
      return alreadyTruth(test)
    case 'heardAgain':
      return againTruth(claim, test)
    case 'noClock': {
      const seen = [run, other].map((each) => [
        each.serversAt(at).map((node) => each.plan.protocol.replica(node)),
        each.callsAt(at),
      ])
      return (act.intervention.do === 'skew' && isSame(seen[0], seen[1])) || moved()
    }
    case 'unchanged': {
      const ups = [here, there].map((nodes) => [...nodes.values()].map(({ id, up }) => `${id} ${up}`).toSorted())
      const isIdle = claim.because ? idleTruth(claim.because, test) : true
      return (moved().length === 0 && isSame(ups[0], ups[1]) && isIdle) || { moved: moved(), ups }
    }
    case 'unnoticed': {
      const touched = new Set<unknown>(Object.values(act.intervention).flat(2))
      return moved().every((id) => touched.has(id)) || moved()
    }
    case 'unharmed': {
      const different = run.callsAt(at).filter((call) => {
        const [mine, theirs] = [heardIn(run, call, at).outcome, told(other, call.op.id)?.outcome]
        return theirs !== undefined && (mine === 'ok') !== (theirs === 'ok')
      })
      const losses = [run, other].map((each) => each.lostAt(at).length)
      // What one reaches a moment before the other is no difference.
      const isLedAlike = [-0.5, 0, 0.5].some((seconds) => {
        const then = at + Math.round(seconds * 1000 * run.plan.pace)
        return isSame(run.inOfficeAt(then), other.inOfficeAt(then))
      })
      const isAlike = losses[0] === losses[1] && (run.plan.protocol.leaderTitle === null || isLedAlike)
      return (different.length === 0 && isAlike) || { different, losses, isLedAlike }
    }
  }
}

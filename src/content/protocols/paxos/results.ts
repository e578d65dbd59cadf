import {
  describeDelay,
  describeLossCause,
  describeMissingQuorum,
  describeRemainingQuorum,
  explainCutOffClient,
  explainDelay,
  explainRuleOff,
  explainToleratedMessage,
  explainUnmetNeed,
  formatFlatValue,
  getNewNotes,
  getNotesOfRequest,
  getNotesUntil,
  getReachableServers,
  isClockFault,
  majorityOf,
  plural,
  type ComparedResult,
  type NodeId,
  type Quorum,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './protocol.ts'

type Context = ResultContext<State>

export const results: ResultRules<State> = {
  question: () => 'Can a majority still choose one value?',

  clocks: () => 'Paxos uses clocks only to time retries. Proposal numbers, not clocks, decide which value is chosen',

  find: (context) => (context.isRepair ? followUpRepair(context) : findDuel(context)),

  explain(result, context) {
    switch (result.kind) {
      case 'violation':
        return explainViolation(result, context)
      case 'blocked':
        if (!context.isRepair && findDuel(context).length > 0) return null
        return (
          explainCutOffClient(result, context) ??
          explainBlocked(result, context) ??
          explainRetries(result, context) ??
          explainUnmetNeed(result, { request: 'a server proposes a value only on request' }, context)
        )
      case 'outcome-unknown':
        return explainLostResponse(result, context)
      case 'different-result':
        return explainOtherValue(result, context)
      case 'delayed':
        return explainAdoption(context) ?? explainLateChoice(result, context)
      case 'tolerated':
        if (isClockFault(context)) return undefined
        return (
          explainAdoption(context) ?? explainTolerated({ ...result, fact: describeChoice(result, context) }, context)
        )
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return isClockFault(context) ? undefined : explainUnchanged(context)
      default:
        return undefined
    }
  },
}

/** A proposal “succeeds” whichever value is chosen, so a sentence names the value instead. */
function describeChoice({ fact, request }: ComparedResult, { names }: Context): string {
  if (request?.value === undefined) return fact

  const value = formatFlatValue(request.value)
  return `${value} is chosen, and ${names(request.client)} learns ${value}`
}

/** By the note that shows the missing rule. */
const VIOLATION_REASONS: Readonly<Record<string, string>> = {
  ignoresAccepted: 'proposed its own value instead of adopting the accepted one',
  breaksPromise: 'accepted a proposal below the number that it had promised',
  replacesHigher: 'replaced a proposal with an older one, since accepting did not raise its promise',
  reusesNumber: 'reused a proposal number after a crash',
  countsAgain: 'counted one acceptor twice',
}

function explainViolation({ fact, at }: ComparedResult, context: Context): string | undefined {
  const { history, action, names } = context
  const note = history.notes(...Object.keys(VIOLATION_REASONS)).findLast((other) => other.at <= at)
  if (note) return `${fact}, because ${names(note.node)} ${VIOLATION_REASONS[note.note]}`

  const forgetting = 'forgot its promise and its accepted proposal'
  const reasons = {
    'ask-a-majority': 'a proposer does not wait for a majority, so two proposers need no acceptor in common',
    'promise-is-durable': `an acceptor ${forgetting} in a crash`,
  }
  const wipe =
    action.do === 'wipe' ? `${fact}, because ${names(action.node)} lost its disk and ${forgetting}` : undefined
  return explainRuleOff(fact, reasons, context) ?? wipe
}

/** Explains a value that is chosen although its proposer has crashed in phase 2. */
function explainAdoption({ run, action, from, names }: Context): Partial<Result> | undefined {
  const crashed = run.serversAt(from - 1).find(({ id }) => action.do === 'crash' && id === action.node)
  const proposal = crashed?.leaf.path === 'proposing' ? crashed.context.proposal : null
  const [chosen] = run.notes('chosen')
  if (!crashed || !proposal || !chosen) return undefined

  const value = formatFlatValue(proposal.value)
  const hasAdopted = run.notes('adopts').some(({ values }) => values['n'] === chosen.values['n'])
  if (!hasAdopted || chosen.values['value'] !== value || chosen.node === crashed.id) return undefined

  const text = `${value} survives ${names(crashed.id)}’s crash and is chosen, because the next proposer, ${names(chosen.node)}, learns it from a promise and adopts it`
  return { kind: 'tolerated', at: chosen.at, nodes: [chosen.node], text }
}

function explainLostResponse({ nodes, undelivered }: ComparedResult, context: Context): string | undefined {
  const lost = undelivered.find(({ message }) => message.type === 'response')
  const chosen = lost && context.run.serversAt(lost.at).find(({ id }) => id === lost.from)?.context.chosen
  if (!lost || !chosen) return undefined

  return `${formatFlatValue(chosen.value)} is chosen, but ${context.names(...nodes)} does not learn that, because ${describeLossCause(lost, context)}`
}

function explainLateChoice(result: ComparedResult, context: Context): string {
  const { request, at, undelivered } = result
  const { previous, formatDuration } = context
  const usual = previous.worldAt(previous.to).operations.find(({ op }) => op.id === request?.op.id)
  const fact = `${describeChoice(result, context)} ${formatDuration(at - (usual?.returnedAt ?? at))} later than without this fault`

  const late = { ...result, fact }
  const cause = describeDelay(at, context) ?? (undelivered[0] && describeLossCause(undelivered[0], context))
  if (at === context.delayed?.at) return `${fact}, because ${cause}`
  return (
    explainDelay(late, context) ?? explainNewProposal(late, context) ?? (cause ? `${fact}, because ${cause}` : fact)
  )
}

function explainUnchanged({ run, from }: Context): string | undefined {
  const learned = run
    .serversAt(from - 1)
    .flatMap(({ context: { chosen } }) => (chosen ? formatFlatValue(chosen.value) : []))
  const values = [...new Set(learned)]
  if (values.length > 1) return `${values.join(' and ')} have already been chosen, and a choice cannot be undone`
  if (values.length > 0 && run.notes('chosen').length === 0)
    return `${values[0]} is already chosen, and no proposer has to choose again`
  return run.serversAt(run.to).some(({ context }) => context.chosen) ? undefined : 'no proposer gets a majority anyway'
}

function getQuorum(node: NodeId, { run, from }: Context): Quorum {
  const voters = run.serversAt(from).map(({ id }) => id)
  return { node, voters, need: majorityOf(voters.length), noun: 'acceptors' }
}

function explainBlocked({ request, at }: ComparedResult, context: Context): string | undefined {
  const reached = request ? getReachableServers(request.client, at, context) : []
  // A server that the client never asks proposes nothing, with or without a majority.
  const isAsked = (id: NodeId) =>
    context.history.events.some(
      (event) => event.kind === 'send' && event.node === request?.client && event.messageId.to === id,
    )
  const proposer = reached.find((id) => id === (request?.op.to ?? id)) ?? reached.find(isAsked)
  if (proposer === undefined) return undefined

  return describeMissingQuorum(getQuorum(proposer, context), 'to get a value chosen', context.run.worldAt(at), context)
}

function explainRetries(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const { fact, at, request, undelivered } = result
  const [, retry] = getNotesOfRequest(result, context, 'triesAgain').filter(({ node }) => node === request?.op.to)
  if (!retry || undelivered.length > 0) return undefined

  const text = `${fact}, because ${context.names(retry.node)} keeps timing out before a majority accepts its proposal`
  return { text, at: Math.max(at, retry.at) }
}

/** Fewer preempted proposals are ordinary contention. */
const DUEL_PROPOSALS = 4

/** Finds proposers whose proposals are rejected in phase 2 again and again, while no other acceptor accepts any. */
function findDuel({ run, history, from, names }: Context): readonly Result[] {
  if (run.serversAt(from).some(({ context }) => context.disk.accepted)) return []
  if (
    history.notes('chosen').length > 0 ||
    history.notes('accepts').some(({ node, values }) => node !== values['from'])
  )
    return []

  const numbers = new Set(run.notes('proposes', 'adopts').map(({ values }) => values['n']))
  const rejections = run.notes('refuses').filter(({ values }) => numbers.has(values['n']))
  const preempted = [...new Map(rejections.map((note) => [note.values['n'], note])).values()].slice(0, DUEL_PROPOSALS)
  const nodes = [...new Set(preempted.map(({ values }) => String(values['from'])))]
  const last = preempted[DUEL_PROPOSALS - 1]
  if (!last || nodes.length < 2) return []

  const text = `no value is chosen, because ${names(...nodes)} keep preempting each other with higher proposal numbers`
  return [{ kind: 'blocked', at: last.at, nodes, text }]
}

function explainOtherValue(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const [chosen] = getNotesUntil(result.at, context, 'chosen')
  if (!chosen) return undefined

  const { value, n } = chosen.values
  return {
    text: `${describeChoice(result, context)}, because proposal ${n}, with ${value}, is now the first that a majority accepts`,
    detail: `${result.fact}. Paxos may choose any proposed value, as long as it chooses only one`,
  }
}

function explainNewProposal(result: ComparedResult, context: Context): string | undefined {
  const [retry] = getNotesOfRequest(result, context, 'triesAgain')
  const { fact, request } = result
  const { names } = context
  if (retry) return `${fact}, because ${names(retry.node)} timed out and started again with a higher proposal number`

  const learned = getNotesOfRequest(result, context, 'learns').find(({ node }) => node === request?.op.to)
  if (!learned) return undefined

  const announcer = names(String(learned.values['from']))
  return `${fact}, because ${names(learned.node)} got no majority for its own proposal, and learned the chosen value from ${announcer}`
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, at, request } = result
  const quorum = getQuorum(request?.responder ?? request?.op.to ?? '', context)
  const majority = `a proposer needs responses from only ${quorum.need} of ${quorum.voters.length} acceptors`

  const aboutMessage = explainToleratedMessage(result, context, {
    lost: {
      prepare: majority,
      promise: majority,
      accept: majority,
      accepted: majority,
      refuse: 'a Nack is only a hint, and the acceptor keeps its promise anyway',
      chosen: 'the value stays chosen, because a majority has accepted it',
    },
    duplicated: context.config.rules['count-votes-once']
      ? 'a copy has the same proposal number, and each acceptor counts only once'
      : undefined,
  })
  if (aboutMessage) return aboutMessage

  const knew = context.run.serversAt(request?.calledAt ?? 0).find(({ id }) => id === quorum.node)?.context.chosen
  if (knew)
    return `${fact}, because ${context.names(quorum.node)} had already learned that value, and needs no new proposal`

  const remaining = describeRemainingQuorum(quorum, 'a majority', context.run.worldAt(at))
  return remaining === undefined ? `${fact}, because ${majority}` : `${remaining}, so ${fact}`
}

function explainRecovered(result: ComparedResult, context: Context): string | null {
  const chosen = getRecoveredChoices(context).findLast(({ at }) => at <= result.at)
  if (!chosen) return context.previous.notes('chosen').length > 0 ? null : describeChoice(result, context)

  const { count, members } = chosen.values
  return `${describeChoice(result, context)}, because ${count} of ${members} acceptors have now accepted ${context.names(chosen.node)}’s proposal`
}

const getRecoveredChoices = (context: Context) => getNewNotes({ ...context, baseline: context.previous }, 'chosen')

/** A repair brings no new request, so either a proposer that still retries succeeds, or nothing happens. */
function followUpRepair(context: Context): readonly Result[] {
  const { run, from, names } = context
  const [chosen] = getRecoveredChoices(context)
  if (chosen) {
    const text = `${names(chosen.node)} gets a majority for its proposal, and learns that ${chosen.values['value']} is chosen`
    return [{ kind: 'recovered', at: chosen.at, nodes: [chosen.node], text }]
  }

  const known = run.serversAt(from).find((server) => server.context.chosen)?.context.chosen
  if (!known) return []

  const running = run.serversAt(run.to).filter(({ up }) => up === 'up')
  const unaware = running.flatMap((server) => (server.context.chosen ? [] : server.id))
  const learning =
    unaware.length > 0
      ? `${names(...unaware)} ${plural(unaware.length, 'learns', 'learn')} that only with the next proposal`
      : 'every running server knows it'
  const text = `${String(known.value)} is already chosen, and ${learning}`
  return [{ kind: 'unchanged', at: from, nodes: unaware, text }]
}

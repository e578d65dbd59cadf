import {
  describeMissingQuorum,
  describeRemainingQuorum,
  explainCutOffClient,
  explainDelay,
  explainToleratedMessage,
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
  clocks: () => 'Paxos uses clocks only to time retries. Proposal numbers, not clocks, decide which value is chosen',

  find: (context) => (context.isRepair ? followUpRepair(context) : []),

  explain(result, context) {
    switch (result.kind) {
      case 'blocked':
        return (
          explainCutOffClient(result, context) ?? explainBlocked(result, context) ?? explainRetries(result, context)
        )
      case 'different-result':
        return explainOtherValue(result, context)
      case 'delayed':
        return explainDelay(result, context) ?? explainNewProposal(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      default:
        return undefined
    }
  },
}

function getQuorum(node: NodeId, { run, from }: Context): Quorum {
  const voters = run.serversAt(from).map(({ id }) => id)
  return { node, voters, need: majorityOf(voters.length), noun: 'acceptors' }
}

function explainBlocked({ request, at }: ComparedResult, context: Context): string | undefined {
  const reached = request ? getReachableServers(request.client, at, context) : []
  const proposer = reached.find((id) => id === request?.op.to) ?? reached[0]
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

function explainOtherValue({ fact, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const [chosen] = getNotesUntil(at, context, 'chosen')
  if (!chosen) return undefined

  const { value, n } = chosen.values
  return {
    text: `${fact}, because proposal ${n}, with ${value}, is now the first that a majority accepts`,
    detail: 'Paxos may choose any proposed value, as long as it chooses only one',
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

  const remaining = describeRemainingQuorum(quorum, 'a majority', context.run.worldAt(at))
  return remaining === undefined ? `${fact}, because ${majority}` : `${remaining}, so ${fact}`
}

function explainRecovered({ fact, at, request }: ComparedResult, context: Context): string | undefined {
  const chosen = getNotesUntil(at, context, 'chosen').at(-1)
  if (!chosen || !request) return undefined

  const { count, members, value } = chosen.values
  return `${fact}, because ${count} of ${members} acceptors have now accepted ${context.names(chosen.node)}’s proposal of ${value}`
}

/** A repair brings no new request, so either a proposer that still retries succeeds, or nothing happens. */
function followUpRepair({ run, from, names }: Context): readonly Result[] {
  const [chosen] = run.notes('chosen')
  if (chosen) {
    const text = `${names(chosen.node)} gets a majority for its proposal, and learns that ${chosen.values['value']} is chosen`
    return [{ kind: 'recovered', at: chosen.at, text }]
  }

  const known = run.serversAt(from).find(({ context }) => context.chosen)?.context.chosen
  if (!known) return []

  const running = run.serversAt(run.to).filter(({ up }) => up === 'up')
  const unaware = running.flatMap(({ id, context }) => (context.chosen ? [] : id))
  const learning =
    unaware.length > 0
      ? `${names(...unaware)} ${plural(unaware.length, 'learns', 'learn')} that only with the next proposal`
      : 'every running server knows it'
  const text = `${String(known.value)} is already chosen, and ${learning}`
  return [{ kind: 'unchanged', at: from, text }]
}

import { loadProtocolFor } from '#content/protocol-registry.ts'
import { areConnected } from '#core/engine/network/reachability.ts'
import { msToMicros, type Micros, type NodeId } from '#core/engine/protocol.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'
import { getEditInterventions } from '#core/engine/scenario/user-edits.ts'
import { Run } from '#runtime/run.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { getNodeName, getNodeNameInSentence } from '#view-model/scene/text/format.ts'
import { describeClientRequest } from '#view-model/narration/phrases.ts'
import type { ShownResult } from '../shown-result.ts'
import type { SandboxUser } from './sandbox-faults.ts'

/** Checks the sentences of results against a new simulation of the run. Each check returns what is false, if anything. */

const MAX_WORDS = 40

interface Evidence {
  readonly run: Run
  readonly from: Micros
  readonly until: Micros
}

export async function findFalseClaims(user: SandboxUser): Promise<readonly string[]> {
  const { results, until } = user.answer
  const { scenario, authored } = user.player.run().plan
  const run = Run.create(scenario, await loadProtocolFor(scenario), authored).extendPast(until)
  run.timeline.advanceTo(until)
  const from = msToMicros(getEditInterventions(user.explainedEdit)[0]?.atMs ?? 0)

  const isOrdered = results.every(({ at }, i) => (i === 0 ? at === from : at > (results[i - 1]?.at ?? 0)))
  const checks = [checkWording, checkKind, checkUndelivered, checkTense, checkQuorum, checkRequests]
  const problems = results.flatMap((result) =>
    checks.flatMap((check) => {
      const problem = check(result, { run, from, until })
      return problem === undefined ? [] : `${problem}: ${result.text} ${result.detail}`
    }),
  )
  return isOrdered ? problems : ['The results are not in order, or do not begin at the fault.', ...problems]
}

const worldAt = ({ timeline }: Run, at: Micros) => timeline.worldAt(timeline.momentAt(at))

/** Returns the nodes that a text names. */
const findNodes = (text: string, run: Run, at: Micros): readonly NodeId[] =>
  worldAt(run, at).nodes.flatMap(({ state: { id } }) => {
    const names = [getNodeName(run.plan, id), getNodeNameInSentence(run.plan, id)]
    return text.split(/, | and /).some((part) => names.includes(part)) ? id : []
  })

function checkWording({ text, detail }: ShownResult): string | undefined {
  if (/undefined|NaN|Infinity|\[object|\{\w+\}|\b[nc]\d+\b| {2}|\.\./.test(`${text} ${detail}`.trim()))
    return 'Broken text'
  return text.split(' ').length > MAX_WORDS ? 'Too long' : undefined
}

function checkKind({ kind, at, text }: ShownResult, { run, from, until }: Evidence): string | undefined {
  const getViolations = (time: Micros) =>
    verdictsAt(run, run.timeline.momentAt(time)).filter(({ holds }) => holds === false)
  switch (kind) {
    case 'split-brain':
    case 'violation':
      return getViolations(at).length > 0 ? undefined : 'No check is violated'
    case 'lost-write':
      return [...run.writeStatusesAt(run.timeline.momentAt(at)).values()].some(({ status }) => status === 'lost')
        ? undefined
        : 'No write is lost'
    case 'failover': {
      const [successor] = findNodes(/^Failover: (.*?) took over/.exec(text)?.[1] ?? '', run, at)
      const state = worldAt(run, at).nodes.find((node) => node.state.id === successor)?.state
      return !state || run.plan.protocol.view(state).kind === 'leader' ? undefined : 'The successor is no leader'
    }
    case 'tolerated':
    case 'recovered': {
      const isHarm = ({ at: since = 0, isNotGuaranteed, check }: ReturnType<typeof getViolations>[number]) =>
        since >= from && (!isNotGuaranteed || check === 'acked-writes-survive')
      const harm = getViolations(until).find(isHarm)
      return harm && `The run violates ${harm.check}`
    }
    default:
      return undefined
  }
}

function checkUndelivered({ at, text }: ShownResult, { run }: Evidence): string | undefined {
  const [, sender = '', label, receivers = ''] =
    /(?:because|although) ((?:the )?\w+)’s ([^,]+?) did not reach (.*?)(?:, which|, so|, but|\.$)/.exec(text) ??
    /(?:because|although) ((?:the )?\w+)’s ([^,]+?) to ([^,]+?) was lost/.exec(text) ??
    []
  const [from] = findNodes(sender, run, at)
  const { trace, plan } = run.timeline
  const delivered = new Set(trace.flatMap((event) => (event.kind === 'deliver' && event.at <= at ? event.send : [])))
  const missing = trace.flatMap((event) =>
    event.kind === 'send' && event.node === from && event.at <= at && !delivered.has(event.id) ? event.messageId : [],
  )
  const isKnownType = trace.some(
    (event) => event.kind === 'send' && getIdLabel(plan.protocol, 'messages', event.message.type) === label,
  )
  const isMissing = (to: NodeId) =>
    missing.some((id) => id.to === to && (!isKnownType || getIdLabel(plan.protocol, 'messages', id.type) === label))
  return from === undefined || findNodes(receivers, run, at).every(isMissing) ? undefined : 'The message arrived'
}

/** The sentence stays, so a fault in the present tense must last. */
function checkTense({ text }: ShownResult, { run, until }: Evidence): string | undefined {
  const { sides, nodes } = worldAt(run, until)
  if (/partition separates/.test(text) && sides.length === 0) return 'The partition has healed'

  const [, name = ''] = /(?:but|because|and) ((?:the )?\w+) has crashed/.exec(text) ?? []
  const [crashed] = findNodes(name, run, until)
  return nodes.some(({ state }) => state.id === crashed && state.up === 'up') ? 'The node has restarted' : undefined
}

function checkQuorum({ at, text }: ShownResult, { run }: Evidence): string | undefined {
  const world = worldAt(run, at)
  const running = world.nodes.flatMap(({ state, client }) => (!client && state.up === 'up' ? state.id : []))
  const [, remaining] = /(\d+) of \d+ \w+ (?:is|are) still/.exec(text) ?? []
  if (Number(remaining ?? 0) > running.length) return 'Fewer servers are running'

  const [, subject = '', need, reached = ''] =
    /: (\w+) needs (?:all )?(\d+) .*, and reaches only (.*)\.$/.exec(text) ?? []
  const [node] = findNodes(subject, run, at)
  if (node === undefined) return undefined
  const named = findNodes(reached, run, at)
  const isTrue =
    named.length < Number(need) && named.every((id) => running.includes(id) && areConnected(world, node, id))
  return isTrue ? undefined : 'The node reaches other servers'
}

function checkRequests({ kind, at, text }: ShownResult, { run, until }: Evidence): string | undefined {
  const says = (time: Micros, phrase: string) =>
    worldAt(run, time).operations.filter(({ client, op }) =>
      text.includes(`${describeClientRequest(client, op, run.plan)} ${phrase}`),
    )
  const isBorneOut = (phrase: string, time: Micros, outcomes: readonly string[]) => {
    const requests = says(time, phrase)
    return requests.length === 0 || requests.some(({ outcome }) => outcomes.includes(outcome))
  }
  if (kind === 'pending') return undefined
  if (!isBorneOut('succeeds', at, ['ok'])) return 'The request has not succeeded'
  if (!isBorneOut('fails', at, ['failed'])) return 'The request has not failed'
  if (!isBorneOut('times out', at, ['unknown'])) return 'The request has not timed out'
  return isBorneOut('gets no response', until, ['open', 'unknown']) ? undefined : 'The request gets a response'
}

import type { Fact, NodeLabel } from '#engine/simulator/protocol/results.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import type { LabelMark } from '#visualizer/scene/highlight.ts'
import { formatStateName } from '#visualizer/scene/text/event-sentences.ts'
import { formatQuotedRequest } from '#visualizer/scene/text/requests.ts'
import type { Candidate } from '../candidate.ts'
import { formatResponse, toSingular } from '../wording/facts.ts'
import { endBy, isRunning, toLabelMarks } from './labels.ts'

/** The labels of requests and milestones. */

/** A longer text is split, or replaced by a more general one. */
const MAX_LENGTH = 24

export function markWork(result: Candidate): readonly LabelMark[] {
  const { kind, what, request } = result
  if (kind === 'blocked' && request) return markWaitingClient(request, result)

  const label = request ? labelRequest(request, result) : labelOutput(what, result)
  return label ? toLabelMarks(label, result) : []
}

const nameRequest = ({ op }: OperationRecord, { context }: Candidate): string =>
  op.txn ? 'transaction' : formatQuotedRequest(op, context.plan)

/** Returns `x = 2 failed`, or else `request failed` with the request as its detail. */
function withRequest(state: string, request: OperationRecord, result: Candidate): NodeLabel {
  const name = nameRequest(request, result)
  const text = `${name} ${state}`
  return text.length <= MAX_LENGTH ? { text } : { text: `request ${state}`, detail: name }
}

/** A client waits only until it gives up. */
function markWaitingClient(request: OperationRecord, result: Candidate): readonly LabelMark[] {
  const { client, calledAt, returnedAt, outcome, late } = request
  const mark = (label: NodeLabel) => toLabelMarks({ ...label, nodes: [client] }, result)
  const unanswered = { text: 'got no response', detail: nameRequest(request, result), isNotice: true }
  if (!isRunning(client, result)) return mark(unanswered)

  const waiting = mark(withRequest('waits', request, result)).map((label) => ({ ...label, since: calledAt }))
  if (returnedAt === undefined || outcome === 'ok') return waiting

  const end = outcome === 'failed' ? { ...withRequest('failed', request, result), isNotice: true } : unanswered
  const ended = mark(end).map((label) => ({ ...label, since: returnedAt, event: request.returnId }))
  return [...waiting, ...endBy(late?.at, ended)]
}

function labelRequest(request: OperationRecord, result: Candidate): NodeLabel | undefined {
  const { kind, what, at, context } = result
  const name = nameRequest(request, result)
  if (kind === 'rejected') return withRequest('failed', request, result)
  if (kind === 'outcome-unknown') return { text: request.late ? 'timed out' : 'outcome unknown', detail: name }
  if (what.is === 'shifted') return { text: `OK ${context.formatDuration(what.by)} late`, detail: name }
  if (what.is !== 'otherValue') return undefined

  const [value, usual] = [request.value, what.usual].map((response) => formatResponse(response, at, context))
  return contrast(`got ${value}`, usual) ?? { text: 'got another value', detail: name }
}

function contrast(text: string, usual: string | undefined): NodeLabel | undefined {
  if (text.length > MAX_LENGTH) return undefined
  if (usual === undefined || usual.length > MAX_LENGTH) return { text }
  return { text, detail: `instead of ${usual}` }
}

function labelOutput(what: Fact, result: Candidate): NodeLabel | undefined {
  const { plan, formatDuration } = result.context

  switch (what.is) {
    case 'output':
      return contrast(toSingular(`${what.phrase} ${what.value}`.trim()), what.usual)
    case 'noOutput':
      return { text: 'blocked', detail: `cannot ${what.phrase}` }
    case 'standstill':
      return { text: 'blocked', detail: `not “${formatStateName(what.state, plan)}” again` }
    case 'stranded':
      return { text: 'blocked', detail: `in “${formatStateName(what.state, plan)}”` }
    case 'shifted': {
      const detail = what.work.is === 'output' ? `to ${what.work.phrase}` : undefined
      return { text: `${formatDuration(what.by)} late`, detail }
    }
    default:
      return undefined
  }
}

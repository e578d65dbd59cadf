import { joinWithAnd } from '#engine/lib/format-text.ts'
import type { PaxosAcceptor, PaxosStepResult } from './acceptors.ts'

/** Phrases that the answers, the figure and the runs share. */

export const listAcceptors = (acceptors: readonly PaxosAcceptor[]): string =>
  joinWithAnd(acceptors.map(({ name }) => name))

export const formatPrepareOrAccept = ({ n, value }: { readonly n: string; readonly value: string | null }): string =>
  value === null ? `Prepare(${n})` : `Accept(${n}, ${value})`

/** For example "Prepare(6): B and C promise; A refuses". */
export function describeStepResult({ request: { phase, n, to }, value, ok, refused }: PaxosStepResult): string {
  if (phase === 'reboot') return `Reboot of ${joinWithAnd(to)}`
  const describe = (list: readonly PaxosAcceptor[], verb: string) =>
    list.length === 0 ? [] : [`${listAcceptors(list)} ${verb}${list.length === 1 ? 's' : ''}`]
  const replies = [...describe(ok, phase === 'prepare' ? 'promise' : 'accept'), ...describe(refused, 'refuse')]
  return `${formatPrepareOrAccept({ n, value })}: ${replies.join('; ') || 'no acceptor receives it'}`
}

import type { Config, Micros, NodeId } from '#kit'
import type { ResultContext, Statement } from '#result-kit'
import { DEFAULT_KEY } from './client.ts'
import { getJumpSinceGrant, type ServerState } from './server.ts'
import type { NoteName } from './spec.ts'

/** Explains what a jump of the lock service's wall clock does to leases. */

type Context = ResultContext<ServerState, Config, NoteName>

function getLockServer(at: Micros, { run }: Context) {
  const server = run.serversAt(at).find(({ context }) => context.kind === 'lockServer')
  const clock = run.worldAt(at).nodes.find(({ state }) => state.id === server?.id)?.clock
  return server && clock && { id: server.id, locks: server.context.disk.locks, clock }
}

/** Describes a jump of the clock of `node` that does no harm. */
export function describeJump(node: NodeId, context: Context): string {
  const { config, from, names } = context
  if (config['leaseClock'] !== 'wall') return 'leases are measured on monotonic clocks, which do not jump'

  const before = getLockServer(Math.max(0, from - 1), context)
  const after = getLockServer(from, context)
  if (!before || after?.id !== node) return `only the lock service reads its wall clock, and ${names(node)} does not`

  const [holder] = Object.values(before.locks).flatMap((lock) => lock.holder ?? [])
  if (!holder) return 'no client held a lock when the clock jumped, and a later lease starts from the new time'

  const lease = `${names(holder.client)}’s lease`
  return after.clock.offset > before.clock.offset
    ? `the jump shortened ${lease}, which does harm only if another client gets the lock while it is still in use`
    : `the jump extended ${lease}, which does harm only if the lock is not released in time`
}

/** Describes the end of the lease with this token, if a jump has ended it early by the time `at`. */
export function describeEarlyExpiry(token: number, at: Micros, { history, names }: Context): string | undefined {
  const expiry = history.notes('ranOutEarly').findLast((note) => note.at <= at && note.values['token'] === token)
  if (!expiry) return undefined

  const holder = names(String(expiry.values['client']))
  return `${names(expiry.node)}’s wall clock jumped forward and ended ${holder}’s lease early`
}

/** Explains a request that waits for a lock whose lease would be over without a jump. */
export function explainExtendedLease({ fact, request, at }: Statement, context: Context): string | undefined {
  const server = getLockServer(at, context)
  const { holder, waiters = [] } = server?.locks[request?.op.key ?? DEFAULT_KEY] ?? {}
  if (!server || !holder || !waiters.some(({ id }) => id === request?.op.id)) return undefined

  const { id, clock } = server
  const isOverdue = (holder.monotonicExpiresAt ?? Infinity) < clock.mono
  if (!isOverdue || getJumpSinceGrant(holder, clock) >= 0) return undefined

  const { names } = context
  return `${fact}, because ${names(id)}’s wall clock jumped back and extended ${names(holder.client)}’s lease`
}

import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { LockClientState, LockServiceEventOf, LockServiceEvent, LockServerState } from './definitions.ts'

/** Follows Kleppmann's "How to do distributed locking". The lock-delay is from §2.4 of the Chubby paper. */
const text = `
# Client
on an edit, request the lock                      @ client do:startLockClientOperation
on a grant, read the file                         @ client do:handleLockGranted
  send the token with the read                    @ eval:ownToken rule:reads-carry-token
on the read reply, modify the contents            @ client do:startWorkUnderLock
then check the lease on its own clock             @ client on:workTimeout only:checksLease
  if it is still valid, go on                     @ eval:leaseIsValid
  otherwise request the lock again                @ do:reacquireLock
send the write with the token                     @ client do:sendWriteToStorage eval:ownToken
on an ack or rejection, release the lock          @ client do:finishLockedFileWrite | client do:handleFencingRejection

# Lock service
on a request for the lock                         @ on:acquire set:disk
  if it is free and no client is ahead            @ eval:isFree
    token += 1, start the lease                   @ eval:newToken
    write the grant to disk                       @ rule:grants-on-disk
    reply with the token
  otherwise queue the client                      @ send:wait
on a release with the holder’s token              @ note:released eval:releasedToken
  free the lock
when the lease expires, free the lock             @ note:ranOut eval:expired only:!lockDelayMs
when the lease and then the lock-delay expire, free the lock   @ note:ranOut eval:expired only:lockDelayMs
on freeing it, notify the next client             @ send:free eval:notified only:wake=next
on freeing it, notify all waiting clients         @ send:free eval:notified only:wake=all

# Storage
on a read or write with a token                   @ eval:hasToken
  if token ≥ maxToken                             @ eval:tokenIsCurrent rule:fencing
    raise maxToken to token, on disk              @ eval:raised
    return the file, or overwrite it              @ eval:served
  otherwise reject the request                    @ send:refused

## Retries, timeouts and plain reads
client, when notified or on a retry timeout, request the lock again   @ client do:retryLockAcquire
client, on timeout, release any lock and give up  @ client on:requestTimeout
client, on a read, skip the lock                  @ client do:readWithoutLock
storage, on a read without a token, return the file   @ on:fetch eval:hasNoToken
storage, acknowledge a repeated write again       @ send:stored !set:disk
lock service, repeat the grant to its holder      @ send:granted !note:granted
lock service, free the lock if its holder requests it for a new edit   @ on:acquire eval:isReplacedGrant
lock service, skip a notified client that does not request the lock in time   @ note:missedTurn only:wake=next
lock service, on start, load the last token and the locks from disk   @ do:startLockServer eval:loaded routine
`

type Type = LockServiceEvent['type']
type ServerStep<T extends Type = Type> = PseudocodeHandledEvent<LockServerState, LockServiceEventOf<T>>
type StorageStep = ServerStep<'fetch' | 'store'>
type ClientStep = PseudocodeHandledEvent<LockClientState, LockServiceEvent>

const getMaxToken = ({ disk }: LockServerState, key: string): number => disk.files[key]?.maxToken ?? 0

const clientEvaluators = {
  ownToken: ({ after }: ClientStep) => `token ${after.task?.token}`,
  leaseIsValid({ before, event, has }: ClientStep): PseudocodeLineEvaluation {
    const leftMs = Math.round(microsToMs((before.task?.leaseExpiresAt ?? 0) - event.mono))
    return has('do:reacquireLock') ? [false, `it expired ${-leftMs} ms ago`] : [true, `${leftMs} ms are left`]
  },
}

const lockEvaluators = {
  isFree({ after, event: { message }, has }: ServerStep<'acquire'>): PseudocodeLineEvaluation {
    if (has('note:granted')) return [true, `the lock on ${message.key} is free`]
    const { holder, waiters = [] } = after.disk.locks[message.key] ?? {}
    return [false, holder ? `${holder.client} holds it with token ${holder.token}` : `${waiters[0]?.client} is ahead`]
  },
  isReplacedGrant({ before, event: { from, message } }: ServerStep<'acquire'>) {
    const holder = before.disk.locks[message.key]?.holder
    return holder?.client === from && holder.id !== message.id && `${from} had token ${holder.token}`
  },
  newToken: ({ after, event }: ServerStep) => `token ${after.disk.token}, lease ${event.config.leaseMs} ms`,
  releasedToken: ({ event }: ServerStep<'release'>) => `token ${event.message.token}`,
  expired: ({ effects }: ServerStep) =>
    getNotesEmittedInStep({ effects }, 'ranOut')
      .map(({ client, token }) => `${client} has not released token ${token}`)
      .join('; '),
  notified: ({ effects }: ServerStep) =>
    effects
      .flatMap((effect) => (effect.type === 'send' && effect.params.message.type === 'free' ? effect.params.to : []))
      .join(', '),
  loaded: ({ after }: ServerStep) => `the last token is ${after.disk.token}`,
}

const storageEvaluators = {
  hasToken: ({ event, has }: ServerStep) =>
    event.type === 'fetch' ? event.message.shown : event.type === 'store' && (has('set:disk') || has('send:refused')),
  hasNoToken: ({ event }: ServerStep<'fetch'>) => !event.message.shown,
  tokenIsCurrent({ before, event: { message }, has }: StorageStep): PseudocodeLineEvaluation {
    return [!has('send:refused'), `token is ${message.token}, maxToken is ${getMaxToken(before, message.key)}`]
  },
  raised({ before, after, event: { message } }: StorageStep) {
    const [from, to] = [getMaxToken(before, message.key), getMaxToken(after, message.key)]
    return to > from && `maxToken goes from ${from} to ${to}`
  },
  served: ({ event: { from, message } }: StorageStep) =>
    `${from} ${message.type === 'fetch' ? 'reads' : 'writes'} ${message.key} with token ${message.token}`,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous; a client can be paused at any point, for any length of time',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; the lock service and the storage are not replicated',
  }),
  text,
  evaluators: { ...clientEvaluators, ...lockEvaluators, ...storageEvaluators },
}

import { defineSpec, message, type Micros, type NodeId } from '#kit'

/** A response repeats the time of its request, so that a late response is not taken for a later request's. */
interface Exchange {
  readonly askedAt: Micros
}

interface ExchangeInEpoch extends Exchange {
  readonly epoch: number
}

const routine = (text: string) => ({ text, routine: true })

const only = { manager: ['lease'] }
const duration = { kind: 'number', min: 10, max: 60_000, unit: 'ms', isFixed: true, only } as const

export const leaseSpec = defineSpec({
  messages: {
    leaseRead: message('lease query', () => routine('read lease')),
    leaseStatus: message<{ holder: NodeId | null }>('holder report', ({ holder }) =>
      routine(holder === null ? 'lease is free' : 'lease is held'),
    ),
    leaseRenew: message<ExchangeInEpoch>('lease renewal', () => routine('renew lease')),
    leaseAcquire: message<ExchangeInEpoch>('lease request', () => 'acquire lease'),
    leaseReply: message<ExchangeInEpoch & { granted: boolean }>('lease response', ({ granted }) =>
      granted ? routine('lease granted') : 'lease denied',
    ),
    raceQuery: message<Exchange>('status request', () => 'status?'),
    raceStatus: message<Exchange & { isPrimary: boolean; length: number }>('status', ({ isPrimary, length }) =>
      isPrimary ? 'still primary' : `last index ${length}`,
    ),
    failsafeCheck: message<ExchangeInEpoch>('failsafe check', () => 'failsafe check'),
    failsafeAck: message<Exchange>('failsafe ack', () => routine('failsafe ack')),
  },
  timers: ['leaseLoop', 'leaseRetry', 'leaseResponse', 'leaseExpiry'],
  settings: {
    leaseTtlMs: {
      ...duration,
      default: 600,
      label: 'Lease duration',
      help: 'Patroni’s ttl. A longer lease delays every failover. Patroni requires at least the renewal interval plus twice the retry timeout.',
    },
    leaseLoopMs: {
      ...duration,
      default: 200,
      label: 'Lease renewal interval',
      help: 'Patroni’s loop_wait. The primary renews the lease this often, and each backup reads it.',
    },
    leaseRetryMs: {
      ...duration,
      default: 200,
      label: 'Lease retry timeout',
      help: 'Patroni’s retry_timeout. A renewal fails if the store does not respond for this long.',
    },
    failsafe: {
      kind: 'choice',
      default: 'off',
      choices: ['off', 'on'],
      only,
      label: 'Failsafe mode',
      help: 'Patroni’s failsafe_mode. A primary that cannot reach the store stays primary while all backups respond to it.',
    },
  },
  safety: {
    'demote-without-lease': {
      title: 'A primary that cannot renew its lease demotes itself',
      why: 'The lease expires and a backup acquires it, while the old primary still accepts writes.',
      source: 'Patroni documentation, DCS Failsafe Mode',
      only,
    },
  },
  sentences: {
    leaseExpired: '{holder} has not renewed its lease in time, so the lease expires.',
    leaseRace: '{node} learns that the lease is free, and first asks any other members for their status.',
    leaseLeftToPrimary: '{member} reports that it is primary, so {node} does not request the lease.',
    leaseLeftToLongerLog: '{member}’s log is longer than {node}’s, so {node} does not request the lease.',
    leaseAcquired: '{node} gets the lease, so it becomes the primary of term {epoch}.',
    leaseDenied: 'Another server got the lease first, so {node} stays a backup.',
    leaseNotRenewed: '{node} could not renew its lease for {waitedMs} ms, so it demotes itself and rejects writes.',
    leaseLost: '{node} learns that another server has acquired the lease, so it demotes itself.',
    failsafeHolds: '{node} cannot renew its lease, but it reaches every data server, so it stays primary.',
    failsafeFails: '{node} cannot renew its lease and gets no failsafe ack from {silent}, so it demotes itself.',
    failsafeEnds: '{node} has renewed its lease, so it stops its failsafe checks.',
  },
})

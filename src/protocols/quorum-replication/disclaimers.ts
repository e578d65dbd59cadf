import { isSameJsonValue, UNKNOWN_REASON, type Disclaimer, type RunSetup, type ViolatingRequest } from '#kit'
import type { State } from './coordinator.ts'
import { DEFAULT_KEY, getTimestampSource, type Config } from './spec.ts'
import { findNewest } from './versioned-values.ts'

/** Returns true if a read returned the highest version of all replicas, so that a larger quorum would not have helped. */
function hasReadHighestVersion({ op, key = DEFAULT_KEY, result, getContextsAtCall }: ViolatingRequest): boolean {
  const copies = (getContextsAtCall() as readonly State[]).map(({ disk }) => disk?.copies[key] ?? null)
  return op === 'read' && isSameJsonValue(findNewest(copies)?.value, result)
}

/** Chooses between a wrong clock and another reason for a violation of consistency. */
function chooseReason(clock: Disclaimer, other: Disclaimer, request: ViolatingRequest | undefined): Disclaimer {
  if (!clock || !other) return clock || other
  if (!request) return UNKNOWN_REASON
  return hasReadHighestVersion(request) ? clock : other
}

/** Returns the reason for each shared check that the settings do not guarantee. */
export function getDisclaimers(config: Config, setup: RunSetup) {
  const { servers, violatingRequest } = setup
  const wrongClock = whyClockIsWrong(config, setup)
  const losesWrites = whyWritesAreMisordered(config, setup) || whyListsOverwrite(config, setup)
  const notRegular = whyReadsMissWrites(config, setup) || losesWrites
  const notAtomic = whyNotAtomic(config, setup, notRegular)

  return {
    'acked-writes-survive': wrongClock || losesWrites,
    'read-your-writes': chooseReason(wrongClock, notRegular, violatingRequest),
    'monotonic-writes': wrongClock || losesWrites,
    consistency: chooseReason(wrongClock, notAtomic, violatingRequest),
    'replicas-converge': config.scrubEveryMs === 0 && servers.length > 1 && 'without anti-entropy',
  }
}

function whyClockIsWrong(config: Config, { wrongClocks = [] }: RunSetup): Disclaimer {
  const source = getTimestampSource(config)
  if (source === undefined || !wrongClocks.includes(source)) return false
  return `if versions are timestamps and a ${source}’s clock is wrong`
}

function whyReadsMissWrites({ readQuorum: r, writeQuorum: w, withoutQuorum }: Config, setup: RunSetup): Disclaimer {
  const n = setup.servers.length
  if (r + w <= n) return `because R + W = ${r + w} is not greater than N = ${n}`
  return withoutQuorum === 'answer' && 'if a server responds without a quorum'
}

function whyWritesAreMisordered(config: Config, setup: RunSetup): Disclaimer {
  if (config.versionsFrom === 'own-count') {
    const hasOneWriter = config.coordination === 'client' && countWriters(setup) <= 1
    return !hasOneWriter && 'if several writers take versions from their local counters'
  }

  // Without timestamps, a write takes its version from a read.
  return !getTimestampSource(config) && whyReadsMissWrites(config, setup)
}

function whyListsOverwrite(config: Config, setup: RunSetup): Disclaimer {
  if (!isRequested(setup, 'add')) return false
  if (config.lists === 'replace') return 'if a newer list overwrites a concurrent one'

  const hasRivalValues = isRequested(setup, 'write', 'cas') && countWriters(setup) > 1
  return hasRivalValues && 'if a newer list overwrites a concurrent value that is not a list'
}

function whyNotAtomic(config: Config, setup: RunSetup, notRegular: Disclaimer): Disclaimer {
  // A stale read has its own reason, also in a run with compare-and-set.
  const missesWrites = whyReadsMissWrites(config, setup)
  if (missesWrites && setup.violatingRequest?.op === 'read') return missesWrites

  if (isRequested(setup, 'cas')) return 'for compare-and-set, which needs consensus'
  if (notRegular) return notRegular
  if (config.repair !== 'before-answer') return 'unless a read writes back its value before it responds'
  return isRequested(setup, 'add') && 'for lists that are merged'
}

const isRequested = ({ getRequesters }: RunSetup, ...ops: readonly string[]): boolean =>
  getRequesters(...ops).length > 0

const countWriters = ({ getRequesters }: RunSetup): number => getRequesters('write', 'add', 'cas').length

import type { Call } from '../history.ts'
import { asText } from '../linearizability/problem.ts'
import { getWrittenValue } from './object-history.ts'
import type { ObjectHistory } from './object-history.ts'
import { findStaleReads } from './stale-reads.ts'
import type { MissedCalls } from './stale-reads.ts'
import { isCollectionRead, getCollectionReads } from './collection-reads.ts'

/** A record of one session's calls on one key. */
interface SessionTracker {
  add(call: Call): void
  /** Returns a recorded call that `read` provably does not reflect, or undefined if there is none. */
  findMissed(read: Call): Call | undefined
}

export interface SessionTrackers {
  ownWrites(): SessionTracker
  ownReads(): SessionTracker
}

export function createSessionTrackers(object: ObjectHistory): SessionTrackers {
  if (object.kind === 'text') return textTrackers
  const singleValue = createRegisterTrackers(object)
  return object.kind === 'register' ? singleValue : createCollectionTrackers(object, singleValue)
}

function createRegisterTrackers(object: ObjectHistory): SessionTrackers {
  const missed = findStaleReads(object)
  const createTracker = (field: keyof MissedCalls): SessionTracker => ({
    add() {},
    findMissed: (read) => missed.get(read)?.[field],
  })
  return { ownWrites: () => createTracker('write'), ownReads: () => createTracker('read') }
}

/** Compares reads of a grow-only list or set by content. Reads of only the last element use `singleValue`. */
function createCollectionTrackers(object: ObjectHistory, singleValue: SessionTrackers): SessionTrackers {
  const reads = getCollectionReads(object)
  return {
    ownWrites() {
      const writes: Call[] = []
      const last = singleValue.ownWrites()
      /** A read whose common prefix with the longest read extends past this index contains all of `writes`. */
      let maxIndex = -1
      return {
        add(write) {
          writes.push(write)
          maxIndex = Math.max(maxIndex, reads.indexInLongest(getWrittenValue(write)))
        },
        findMissed(read) {
          if (!isCollectionRead(read)) return last.findMissed(read)
          if (maxIndex < reads.prefixLength(read)) return undefined
          return writes.find((write) => reads.indexOf(getWrittenValue(write), read) < 0)
        },
      }
    },
    ownReads() {
      const collection = trackLastRead((earlier, read) => reads.isContainedIn(earlier, read))
      const last = singleValue.ownReads()
      return {
        add: (read) => isCollectionRead(read) && collection.add(read),
        findMissed: (read) => (isCollectionRead(read) ? collection : last).findMissed(read),
      }
    },
  }
}

/** Tracks only the last read, which is enough if every read contains the previous ones. */
function trackLastRead(isContainedIn: (earlier: Call, read: Call) => boolean): SessionTracker {
  let last: Call | undefined
  return {
    add: (read) => (last = read),
    findMissed: (read) => (last && !isContainedIn(last, read) ? last : undefined),
  }
}

const textTrackers: SessionTrackers = {
  ownWrites() {
    const writes: Call[] = []
    return {
      add: (write) => writes.push(write),
      findMissed: ({ output }) => writes.find((write) => !asText(output).includes(asText(getWrittenValue(write)))),
    }
  },
  ownReads: () => trackLastRead((earlier, read) => asText(read.output).startsWith(asText(earlier.output))),
}

import { msToMicros, setup, sum, type Micros, type NodeId } from '#kit'
import { Requester, Responder, staleMessages } from './client-server.ts'
import { divideMicros, formatSignedMs, spec, type On } from './spec.ts'

/**
 * The Berkeley algorithm (Gusella & Zatti 1989). Each node stops slewing when a round starts, because the round's
 * measurements would otherwise be out of date.
 */

/** The result of a round. The offsets are relative to the coordinator's clock before its adjustment. */
interface BerkeleyAverage {
  readonly average: Micros
  readonly clocks: readonly { readonly node: NodeId; readonly offset: Micros; readonly isUsed: boolean }[]
}

/**
 * Returns the lowest and highest offset of the largest group whose offsets differ by at most `tolerance`. If there are
 * several, it prefers one that includes the offset 0, and then the narrowest.
 */
export function findAgreeingRange(offsets: readonly Micros[], tolerance: Micros) {
  const groups = offsets.map((low) => {
    const members = offsets.filter((offset) => offset >= low && offset <= low + tolerance)
    return { low, high: Math.max(...members), size: members.length, hasZero: Number(members.includes(0)) }
  })
  return groups.reduce((a, b) =>
    (b.size - a.size || b.hasZero - a.hasZero || a.high - a.low - (b.high - b.low)) > 0 ? b : a,
  )
}

class Coordinator extends Requester {
  readonly kind = 'coordinator'
  result: BerkeleyAverage | null = null

  startRound() {
    this.origin = this.now
    this.samples = []
    this.result = null
    this.sendToOthers({ type: 'timeRequest', origin: this.origin })
    this.note('polls')
    this.startTimer('round', this.config.timeoutMs)
  }

  skipRound() {
    this.note('isBusy')
  }

  isAwaitedResponse({ from, message: { origin } }: On<'time'>) {
    return origin === this.origin && this.samples.every(({ peer }) => peer !== from)
  }

  onTime(event: On<'time'>) {
    this.samples = [...this.samples, this.measure(event)]
  }

  hasAllSamples() {
    return this.samples.length === this.members.length - 1
  }

  /** Averages the offsets, and sends each node that responded the amount by which it must adjust its clock. */
  sendAdjustments() {
    this.stopTimer('round')
    const clocks = this.markOutliers(this.collectOffsets())
    const used = clocks.flatMap(({ offset, isUsed }) => (isUsed ? offset : []))
    const average = divideMicros(sum(used), used.length)
    this.result = { average, clocks }
    const action = this.correctClock(average)
    this.note('averages', { offsets: used.map(formatSignedMs).join(', '), average: formatSignedMs(average), action })
    for (const { node, offset } of clocks.slice(1)) {
      this.send(node, { type: 'adjust', origin: this.origin ?? 0, byUs: average - offset })
    }
  }

  /** Returns the coordinator's own offset, which is 0, and the offsets of the nodes that have responded. */
  private collectOffsets() {
    const clocks = this.members.flatMap((node) => {
      if (node === this.self) return { node, offset: 0 }
      const sample = this.samples.find(({ peer }) => peer === node)
      return sample ? { node, offset: this.getOffset(sample) } : []
    })
    const missing = this.members.filter((id) => clocks.every(({ node }) => node !== id))
    if (missing.length > 0) this.note('timesOut', { missing: missing.join(', ') })
    return clocks
  }

  /** The fault-tolerant average leaves out the clocks that are beyond the tolerance. */
  private markOutliers(clocks: readonly { readonly node: NodeId; readonly offset: Micros }[]) {
    const { toleranceMs, toleranceFrom } = this.config
    const tolerance = this.rule('discard-outliers') ? msToMicros(toleranceMs) : Infinity
    const offsets = clocks.map(({ offset }) => offset)
    const { low, high } =
      toleranceFrom === 'group' ? findAgreeingRange(offsets, tolerance) : { low: -tolerance, high: tolerance }
    const marked = clocks.map(({ node, offset }) => ({ node, offset, isUsed: offset >= low && offset <= high }))
    for (const { node, offset, isUsed } of marked) {
      if (!isUsed) this.note('discards', { outlier: node, offset: formatSignedMs(offset), tolerance: toleranceMs })
    }
    return marked
  }
}

const startRound = { target: 'collecting', actions: ['stopSlew', 'startRound', 'schedulePoll'] } as const
const skipRound = { actions: ['skipRound', 'schedulePoll'] } as const

export const coordinator = setup(spec, Coordinator).createMachine({
  id: 'coordinator',
  initial: 'idle',
  on: staleMessages,
  states: {
    idle: { on: { start: { actions: 'schedulePoll' }, op: startRound, pollTimeout: startRound } },
    collecting: {
      always: { guard: 'hasAllSamples', target: 'idle', actions: 'sendAdjustments' },
      on: {
        time: { guard: 'isAwaitedResponse', actions: 'onTime' },
        roundTimeout: { target: 'idle', actions: 'sendAdjustments' },
        op: skipRound,
        pollTimeout: skipRound,
      },
    },
  },
})

class Member extends Responder {
  readonly kind = 'member'
  /** The origin of the latest round in which the member was polled. */
  origin: Micros | null = null

  isNewRound({ message: { origin } }: On<'timeRequest'>) {
    return origin > (this.origin ?? -1)
  }

  joinRound({ message: { origin } }: On<'timeRequest'>) {
    this.origin = origin
  }

  isCurrentRound({ message: { origin } }: On<'adjust'>) {
    return origin === this.origin
  }

  onAdjust({ message: { byUs } }: On<'adjust'>) {
    const action = this.correctClock(byUs)
    this.note('adjusts', { by: formatSignedMs(byUs), action })
  }

  refuseCommand() {
    this.note('isMember', { coordinator: this.members[0] ?? '' })
  }
}

export const member = setup(spec, Member).createMachine({
  id: 'member',
  initial: 'idle',
  on: {
    ...staleMessages,
    timeRequest: [
      { guard: 'isNewRound', target: '.polled', actions: ['joinRound', 'stopSlew', 'onTimeRequest'] },
      { actions: 'ignore' },
    ],
    processingTimeout: { actions: 'respondAfterProcessing' },
    op: { actions: 'refuseCommand' },
  },
  states: {
    idle: {},
    polled: { on: { adjust: { guard: 'isCurrentRound', target: 'idle', actions: 'onAdjust' } } },
  },
})

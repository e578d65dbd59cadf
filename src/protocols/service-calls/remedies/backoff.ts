import { microsToMs, msToMicros, sampleUniform, setup, type NodeId } from '#kit'
import { countFailures, type Call } from '../caller.ts'
import { Server, serverStates } from '../server.ts'
import { spec } from '../spec.ts'

/** Exponential backoff with full jitter: a retry waits for a random time, up to a limit that doubles with each retry. */
class BackoffServer extends Server {
  protected override scheduleRetry(call: Call, change: Partial<Call>) {
    const earlierFailures = countFailures(call)
    const limitMs = this.config.backoffMs * (1 << earlierFailures)
    const delayMs = Math.ceil(limitMs * sampleUniform(call.size, `backoff ${earlierFailures}`))

    super.scheduleRetry(call, { ...change, retryAt: this.now + msToMicros(delayMs) })
  }

  protected override noteRetry(id: string, peer: NodeId) {
    const retryAt = getCallsInBackoff(this).find((call) => call.id === id)?.retryAt ?? this.now
    this.note('backsOff', { peer, delayMs: microsToMs(retryAt - this.now) })
  }

  /** Also sets the timer of the next retry, which a late response to an earlier attempt may have made needless. */
  protected override resetCallTimer() {
    super.resetCallTimer()
    if (this.earliestRetry === Infinity) this.stopTimer('backoff')
    else this.startTimerUntil('backoff', this.earliestRetry)
  }

  sendDueRetries() {
    // If the timer fired early, send the retry that is due first.
    const cutoff = Math.max(this.now, this.earliestRetry)
    const due = getCallsInBackoff(this).filter(({ retryAt = 0 }) => retryAt <= cutoff)

    for (const call of due) this.updateCall(call, { retryAt: undefined })
    this.sendCalls()
    this.resetCallTimer()
  }

  private get earliestRetry() {
    return Math.min(...getCallsInBackoff(this).map(({ retryAt = 0 }) => retryAt))
  }
}

export const getCallsInBackoff = ({ open }: Pick<Server, 'open'>): readonly Call[] =>
  open.flatMap(({ calls }) => calls.filter(({ retryAt, response }) => retryAt !== undefined && response === undefined))

export const backoffMachine = setup(spec, BackoffServer).createMachine({
  ...serverStates,
  id: 'backoff',
  on: { ...serverStates.on, backoffTimeout: { actions: 'sendDueRetries' } },
})

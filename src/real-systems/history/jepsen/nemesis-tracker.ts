import { getEdnLiteralText } from '#engine/checkers/history/edn-literals.ts'
import { getEdnName } from '#engine/formats/edn-value.ts'
import type { RawFaultInterval } from '../raw-operation.ts'
import type { JepsenEvent } from './event.ts'

type EventPosition = Pick<JepsenEvent, 'line' | 'time'>

interface Band {
  readonly f: string
  /** The fault's description from the Jepsen event's value, such as `majority`. */
  detail: string
  readonly from: EventPosition
  to?: EventPosition
}

/**
 * Derives the intervals in which faults were active from the events of Jepsen's fault injector, the nemesis. Each
 * action is logged twice, on invocation and on completion: start, start … stop, stop. An action with no stop
 * counterpart lasts from its invocation to its completion.
 */
export class NemesisTracker {
  private readonly all: Band[] = []
  private readonly latest = new Map<string, Band>()

  add({ f = 'fault', value, line, time }: JepsenEvent): void {
    const position = { line, time }
    const detail = /^[{#]/.test(getEdnLiteralText(value) ?? '') ? '' : (getEdnName(value) ?? '')
    const ended = this.latest.get(getStartAction(f))
    const current = this.latest.get(f)
    if (ended) ended.to = position
    else if (!current || current.to) {
      const band: Band = { f, detail, from: position }
      this.all.push(band)
      this.latest.set(f, band)
    } else {
      current.detail ||= detail
      if (!lastsUntilStopped(f)) current.to = position
    }
  }

  getBands(): readonly RawFaultInterval[] {
    return this.all.map(({ f, detail, from, to }) => ({
      text: formatLabel(f, detail),
      lines: { from: from.line, to: to?.line ?? Infinity },
      ...(from.time !== undefined && { times: { from: from.time, to: to?.time ?? Infinity } }),
    }))
  }
}

const lastsUntilStopped = (f: string) => /^(?:start|kill|pause)/.test(f)

/** Returns the fault action that the action `f` ends (`pause` for `resume`), or `''` if there is none. */
function getStartAction(f: string): string {
  if (f === 'resume') return 'pause'
  if (f === 'start') return 'kill'
  return f.startsWith('stop') ? f.replace('stop', 'start') : ''
}

/** Formats a fault's label: `start-partition` with `majority` becomes "partition majority". */
function formatLabel(f: string, detail: string): string {
  const name = f.replace(/^start-?/, '').replaceAll('-', ' ')
  return [name, detail].filter((part) => part !== '').join(' ') || 'fault'
}

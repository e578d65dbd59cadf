import type { HistoryCall } from '../../../core/checkers/history.ts'
import { formatTimeSpan } from '../pane/FaultBands.tsx'
import { getCallEndTime, getCallStartTime } from './history-layout.ts'
import type { LinearizationPoint, CallRoleInCounterexample } from './linearization-points.ts'

const outcomes = { ok: 'acknowledged', failed: 'failed with no effect', unknown: 'no response' } as const

export function getCallAriaLabel(
  call: HistoryCall,
  details: {
    readonly clientName: string
    readonly text: string
    readonly formatAt: (at: number) => string
    readonly role: CallRoleInCounterexample
    readonly isInViolation: boolean
    readonly isPending: boolean
    readonly lateResponse: string | undefined
    readonly point: LinearizationPoint | undefined
  },
): string {
  const { clientName, text, formatAt, role, isInViolation, isPending, lateResponse, point } = details
  return [
    call.kind === 'write' && call.key !== '' ? `${clientName}: write ${text}` : `${clientName}: ${text}`,
    formatTimeSpan(getCallStartTime(call), getCallEndTime(call), formatAt),
    isPending
      ? 'waiting'
      : call.kind === 'read' && call.outcome === 'ok'
        ? 'completed'
        : (lateResponse ?? outcomes[call.outcome]),
    point && `position ${point.ordinal} in the linearization`,
    role === 'culprit' && 'does not fit in any valid order',
    role === 'part' && 'part of the counterexample',
    isInViolation && 'involved in a guarantee violation',
  ]
    .filter(Boolean)
    .join(', ')
}

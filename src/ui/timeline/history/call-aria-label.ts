import type { HistoryCall } from '../../../core/checkers/history.ts'
import { formatTimeSpan } from '../pane/FaultBands.tsx'
import { getCallEndTime, getCallStartTime } from './history-layout.ts'
import type { LinearizationPoint, CallRoleInCounterexample } from './linearization-points.ts'
import { strings } from './strings.ts'

const outcomes = { ok: strings.acknowledged, failed: strings.failed, unknown: strings.noResponse } as const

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
  const params = { client: clientName, call: text }
  return [
    call.kind === 'write' && call.key !== '' ? strings.writeCall(params) : strings.call(params),
    formatTimeSpan(getCallStartTime(call), getCallEndTime(call), formatAt),
    isPending
      ? 'waiting'
      : call.kind === 'read' && call.outcome === 'ok'
        ? 'completed'
        : (lateResponse ?? outcomes[call.outcome]()),
    point && `position ${point.ordinal} in the linearization`,
    role === 'culprit' && 'does not fit in any valid order',
    role === 'part' && 'part of the counterexample',
    isInViolation && 'involved in a guarantee violation',
  ]
    .filter(Boolean)
    .join(', ')
}

import { useEffect, useState } from 'react'
import type { WorksheetSolution } from '#practice/cases/case-kind.ts'
import { runInWorker } from '#visualizer/base/ui/browser/workers.ts'

interface Outcome {
  readonly text: string | undefined
  readonly status: 'solved' | 'cancelled' | 'failed' | 'too-large'
  readonly solution?: WorksheetSolution
}

export interface WorksheetSolveState {
  readonly status: Outcome['status'] | 'solving'
  /** Always belongs to the current text. */
  readonly solution: WorksheetSolution | undefined
  readonly cancel: () => void
  readonly retry: () => void
}

/** Solves a valid case in a worker. A new text cancels the search for the previous one. */
export function useWorksheetSolver(text: string | undefined): WorksheetSolveState {
  const [outcome, setOutcome] = useState<Outcome>()
  const current = outcome?.text === text ? outcome : undefined
  const isSolving = current === undefined
  useEffect(() => {
    if (!isSolving || text === undefined) return undefined
    const controller = new AbortController()
    const finish = (result: Outcome) => controller.signal.aborted || setOutcome(result)
    runInWorker('worksheet', (api) => api.solve(text), controller.signal).then(
      (solution) => finish(solution ? { text, status: 'solved', solution } : { text, status: 'too-large' }),
      () => finish({ text, status: 'failed' }),
    )
    return () => controller.abort()
  }, [text, isSolving])
  return {
    status: current?.status ?? 'solving',
    solution: current?.solution,
    cancel: () => setOutcome({ text, status: 'cancelled' }),
    retry: () => setOutcome(undefined),
  }
}

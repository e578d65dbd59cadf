import { useEffect, useState } from 'react'
import type { WorksheetSolution } from '../../practice/cases/case-kind.ts'
import { createWorkerClient, type WorkerClient } from '../../ui/browser/worker-client.ts'

interface SolverApi {
  solve(text: string): WorksheetSolution
}

/** A worker whose result is no longer needed gets this long to finish, because a new worker is slow to start. */
const GRACE_MS = 300

let idleWorker: WorkerClient<SolverApi> | undefined

async function solveInWorker(text: string, signal: AbortSignal): Promise<WorksheetSolution> {
  const client =
    idleWorker ?? createWorkerClient<SolverApi>(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }))
  idleWorker = undefined
  let isDone = false
  signal.addEventListener('abort', () => setTimeout(() => isDone || client.terminate(), GRACE_MS))
  try {
    const solution = await client.guard(client.api.solve(text))
    replaceIdleWorker(client)
    return solution
  } catch (error) {
    client.terminate()
    throw error
  } finally {
    isDone = true
  }
}

function replaceIdleWorker(client: WorkerClient<SolverApi>): void {
  idleWorker?.terminate()
  idleWorker = client
}

interface Outcome {
  readonly text: string | undefined
  readonly status: 'solved' | 'cancelled' | 'failed'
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
    solveInWorker(text, controller.signal).then(
      (solution) => finish({ text, status: 'solved', solution }),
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

import { proxy, type Remote } from 'comlink'
import { useEffect, useRef, useState } from 'react'
import type { FaultSearchProgress } from '../../runtime/fault-search/search.ts'
import { createWorkerClient, getWorkerCount } from '../../ui/browser/worker-client.ts'
import type { Seeker, Tell } from './worker.ts'

/** How a search stands. `runs`: of all its workers, and of earlier tries at the same. */
export type Searching<Found> = FaultSearchProgress &
  (
    | { readonly is: 'going' | 'stopped' }
    | { readonly is: 'found'; readonly found: Found }
    | { readonly is: 'failed'; readonly why: string }
  )

/** What one worker is asked; every worker has another seed. */
type Ask<Found> = (
  seeker: Remote<Seeker>,
  seed: number,
  tell: Tell,
) => Promise<{ readonly found?: Found; readonly runs: number }>

const WORKERS_MOST = 4
/** A search that was forgotten does not empty a battery. */
const LONGEST_MS = 60_000

/**
 * One search at a time, which ends when its view goes. The first worker that finds something ends all. Give the view a `key` that changes
 * with what is searched.
 */
export function useSearch<Found>(ask: Ask<Found>) {
  const [state, setState] = useState<Searching<Found>>()
  const running = useRef({ end: () => {}, seeds: 0 })
  useEffect(() => () => running.current.end(), [])

  const stop = () => {
    running.current.end()
    setState((now) => (now?.is === 'going' ? { ...now, is: 'stopped' } : now))
  }
  const start = () => {
    const { end: endLast, seeds } = running.current
    endLast()
    const size = getWorkerCount(WORKERS_MOST)
    const workers = Array.from({ length: size }, () =>
      createWorkerClient<Seeker>(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })),
    )
    const timer = setTimeout(stop, LONGEST_MS)
    const heard = workers.map((): FaultSearchProgress => ({ runs: 0, stage: 'own' }))
    const before = state?.is === 'stopped' ? state.runs : 0
    let [isOver, left] = [false, size]
    const end = () => {
      isOver = true
      clearTimeout(timer)
      for (const { terminate: dismiss } of workers) dismiss()
    }
    const show = (how: (all: FaultSearchProgress) => Searching<Found>) => {
      if (isOver) return
      const next = how(sumOf(heard, before))
      setState(next)
      if (next.is !== 'going') end()
    }
    const work = async ({ api: call, guard: hear }: (typeof workers)[number], i: number) => {
      const tell: Tell = (progress) => {
        heard[i] = { runs: 0, stage: 'own', ...heard[i], ...progress }
        show((all) => ({ ...all, is: 'going' }))
      }
      try {
        const { found, runs } = await hear(ask(call, seeds + i, proxy(tell)))
        tell({ runs })
        if (found !== undefined) show((all) => ({ ...all, is: 'found', found }))
        else if (--left === 0) show((all) => ({ ...all, is: 'stopped' }))
      } catch (error) {
        const why = error instanceof Error ? error.message : String(error)
        if (--left === 0) show((all) => ({ ...all, is: 'failed', why }))
      }
    }
    running.current = { end, seeds: seeds + size }
    show((all) => ({ ...all, is: 'going' }))
    workers.forEach((worker, i) => void work(worker, i))
  }
  return { state, start, stop }
}

const stages: readonly FaultSearchProgress['stage'][] = ['shrinking', 'elsewhere', 'own']

const sumOf = (heard: readonly FaultSearchProgress[], before: number): FaultSearchProgress => ({
  runs: heard.reduce((sum, { runs }) => sum + runs, before),
  stage: stages.find((stage) => heard.some((each) => each.stage === stage)) ?? 'own',
  undecided: heard.find(({ undecided }) => undecided)?.undecided,
})

import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import { getUserEditsUpTo } from '../../../core/engine/user-edits.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { Finding } from '../../../view-model/narration/counterfactual/claims.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getUnansweredQuestions } from '../../../runtime/player/stops.ts'
import type { Run } from '../../../runtime/run.ts'
import { createWorkerClient, type WorkerClient } from '../../browser/worker-client.ts'
import { frontierOf } from '../frontier.ts'
import type { twin, Compared } from './worker-api.ts'
import type { Without } from './lane-diff.ts'

/** What the last act has changed, and when that was so. */
export interface Found {
  readonly run: Run
  readonly moment: Moment
  readonly change: Compared | null
  /** As far as the run was shown. */
  readonly without: Without | undefined
  /** What each of several acts has changed by itself; unknown while the run plays, and at first. */
  readonly each?: readonly Finding[]
}

type Twin = WorkerClient<typeof twin>

/** Where no worker can be had, the page does its work. */
const onPage = async (): Promise<Twin> => ({
  api: (await import('./worker-api.ts')).twin as unknown as Twin['api'],
  guard: async (called) => called,
  terminate: () => undefined,
})

/** Nobody reads faster. */
const BETWEEN_MS = 250

/** Of watching. */
const OLD_SECONDS = 1.2

/**
 * What was so later, or long ago, may not be so now, nor what was found of an earlier act; at the end all is told as it ended. In fast
 * motion it takes as long to find out, and more has gone by.
 */
export function isStillSo({ run, moment }: Pick<Found, 'run' | 'moment'>, at: Micros, speed = 1): boolean {
  const { pace, endsAt } = run.plan
  const isOver = at >= endsAt
  if (getUserEditsUpTo(run.plan, at).length > getUserEditsUpTo(run.plan, moment.at).length) return false
  return (
    moment.at <= at &&
    (isOver ? moment.at >= endsAt : at - moment.at <= msToMicros(pace * OLD_SECONDS * Math.max(speed, 1)))
  )
}

/**
 * Tells what the last act has changed up to the playhead, again and again while that moves; where the run stands, then also what each act
 * has changed. The function that is returned ends it.
 */
export function watchTwin(player: Player, tell: (found: Found) => void): () => void {
  let hired: Twin | undefined
  let isOnPage = false
  let about: Run | undefined
  let known: { readonly wish: string; readonly without: Without | undefined } | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let isAsking = false
  let isOver = false

  /** Asks about a run, which is played there first. */
  const askAbout = async <Result>(run: Run, ask: (of: Twin) => Promise<Result>): Promise<Result> => {
    hired ??= createWorkerClient<typeof twin>(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }))
    try {
      if (run !== about) {
        known = undefined
        await hired.guard(hired.api.begin(run.plan.scenario, run.plan.authored))
        about = run
      }
      return await ask(hired)
    } catch (error) {
      if (isOnPage) throw error
      hired.terminate()
      hired = await onPage()
      isOnPage = true
      about = undefined
      return askAbout(run, ask)
    }
  }

  const find = (run: Run, moment: Moment): Promise<Found> =>
    askAbout(run, async ({ api: call, guard: hear }) => {
      const change = await hear(call.comparedAt(moment))
      const { at } = frontierOf(player)
      const open = getUnansweredQuestions(run.plan, player.session())
      const wish = `${at} ${open.length}`
      if (known?.wish !== wish) known = { wish, without: await hear(call.withoutAt(at, open)) }
      return { run, moment, change, without: known.without }
    })

  const findEach = async (found: Found, isWanted: () => boolean): Promise<void> => {
    const acts = getUserEditsUpTo(found.run.plan, found.moment.at)
    const each: Finding[] = []
    for (let nth = 0; nth < acts.length && acts.length > 1; nth++) {
      const finding = await askAbout(found.run, ({ api: call, guard: hear }) => hear(call.changeOf(nth, found.moment)))
      if (!isWanted()) return
      if (finding) each.push(finding)
    }
    if (each.length > 0) tell({ ...found, each })
  }

  const wishOf = (): string => {
    const { moment } = player.getState()
    const open = getUnansweredQuestions(player.run().plan, player.session())
    return `${moment.at} ${moment.step} ${frontierOf(player).at} ${open.length}`
  }
  const ask = async () => {
    if (isAsking) return
    isAsking = true
    const run = player.run()
    const wish = wishOf()
    const { moment } = player.getState()
    const isWanted = () => !isOver && player.run() === run && wishOf() === wish
    const found = await find(run, moment)
    if (isOver) return
    tell(found)
    const pause = new Promise<void>((resolve) => {
      timer = setTimeout(resolve, BETWEEN_MS)
    })
    if (player.getState().status !== 'playing') await findEach(found, isWanted)
    await pause
    isAsking = false
    if (!isOver && !isWanted()) void ask()
  }

  const stops = [player.subscribe(() => void ask()), player.onFrame(() => void ask())]
  void ask()
  return () => {
    isOver = true
    stops.forEach((stop) => stop())
    clearTimeout(timer)
    hired?.terminate()
  }
}

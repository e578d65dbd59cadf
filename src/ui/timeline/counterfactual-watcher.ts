import { isEndlessRun } from '#core/engine/run/extension.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import { getUserEditsUpTo } from '#core/engine/scenario/user-edits.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { CounterfactualFinding } from '#view-model/narration/counterfactual/claims.ts'
import type { Player } from '#runtime/player/player.ts'
import { getUnansweredQuestions } from '#runtime/player/pause-points.ts'
import type { Run } from '#runtime/run.ts'
import { reserveWorker, type ReservedWorker } from '#ui/browser/workers.ts'
import { getFurthestPlayedMoment } from './furthest-moment.ts'
import type { CounterfactualComparison } from '#worker/counterfactual.ts'
import type { LaneDiff } from '#view-model/lanes/lane-diff.ts'

export interface CounterfactualWatchResult {
  readonly run: Run
  readonly moment: RunMoment
  /** The time of the fault that the user has placed last. That edit is the one that is compared. */
  readonly placedAt: Micros | undefined
  readonly comparison: CounterfactualComparison | null
  /** The lanes that would differ without the last edit, up to the furthest time played. */
  readonly laneDiff: LaneDiff | undefined
  /** The separate effect of each edit. Computed last, and only while paused with several edits. */
  readonly perEdit?: readonly CounterfactualFinding[]
}

type Client = ReservedWorker<'counterfactual'>

const createMainThreadClient = async (): Promise<Client> => ({
  api: (await import('#worker/counterfactual.ts')).api as unknown as Client['api'],
  terminate: () => undefined,
})

const THROTTLE_MS = 250

/** Maximum age of a result that may still be shown, in seconds of playback at normal speed. */
const MAX_AGE_SECONDS = 1.2

/**
 * Whether a comparison with the run without the user's last edit is recent enough to show at time `at`. It must not be
 * from a later time or predate a newer edit. Its maximum age grows with `speed`. At the end of the run, only the final
 * result counts.
 */
export function isCounterfactualUpToDate(
  { run, moment }: Pick<CounterfactualWatchResult, 'run' | 'moment'>,
  at: Micros,
  speed = 1,
): boolean {
  const { pace, endsAt } = run.plan
  const isAtEnd = at >= endsAt
  if (getUserEditsUpTo(run.plan, at).length > getUserEditsUpTo(run.plan, moment.at).length) return false
  return (
    moment.at <= at &&
    (isAtEnd ? moment.at >= endsAt : at - moment.at <= msToMicros(pace * MAX_AGE_SECONDS * Math.max(speed, 1)))
  )
}

/**
 * Reports the effect of the last edit as the playhead moves and, while paused, the effect of each edit. Returns a
 * function that stops watching.
 */
export function watchCounterfactual(player: Player, onResult: (result: CounterfactualWatchResult) => void): () => void {
  let client: Client | undefined
  let isOnMainThread = false
  let loadedRun: Run | undefined
  let cached: { readonly key: string; readonly laneDiff: LaneDiff | undefined } | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let isUpdating = false
  let isStopped = false

  /** Loads `run` into the worker if needed, then calls `request`. Falls back to the main thread on error. */
  const query = async <Result>(run: Run, request: (target: Client) => Promise<Result>): Promise<Result> => {
    client ??= reserveWorker('counterfactual')
    try {
      if (run !== loadedRun) {
        cached = undefined
        await client.api.load(run.plan.scenario, run.plan.authored)
        loadedRun = run
      }
      return await request(client)
    } catch (error) {
      if (isOnMainThread) throw error
      client.terminate()
      client = await createMainThreadClient()
      isOnMainThread = true
      loadedRun = undefined
      return query(run, request)
    }
  }

  const compute = (run: Run, moment: RunMoment, placedAt: Micros | undefined): Promise<CounterfactualWatchResult> =>
    query(run, async ({ api }) => {
      const comparison = await api.compareAt(moment, placedAt)
      // A drag may have replaced the run in the meantime.
      if (run !== player.run()) return { run, moment, placedAt, comparison, laneDiff: undefined }

      const { at } = getFurthestPlayedMoment(player)
      const unanswered = getUnansweredQuestions(run.plan, player.session())
      const key = `${at} ${unanswered.length} ${placedAt}`
      if (cached?.key !== key) cached = { key, laneDiff: await api.getLaneDiff(at, unanswered, placedAt) }
      return { run, moment, placedAt, comparison, laneDiff: cached.laneDiff }
    })

  const computePerEdit = async (result: CounterfactualWatchResult, isCurrent: () => boolean): Promise<void> => {
    const edits = getUserEditsUpTo(result.run.plan, result.moment.at)
    const perEdit: CounterfactualFinding[] = []
    for (let index = 0; index < edits.length && edits.length > 1; index++) {
      const finding = await query(result.run, ({ api }) => api.findEffect(index, result.moment))
      if (!isCurrent()) return
      if (finding) perEdit.push(finding)
    }
    if (perEdit.length > 0) onResult({ ...result, perEdit })
  }

  const getStateKey = (): string => {
    const { moment, isPreview } = player.getState()
    const unanswered = getUnansweredQuestions(player.run().plan, player.session())
    return `${moment.at} ${moment.step} ${getFurthestPlayedMoment(player).at} ${unanswered.length} ${isPreview}`
  }
  const update = async () => {
    // A sandbox may have run for hours, and the worker would simulate it twice after every click.
    if (isUpdating || isEndlessRun(player.run().plan)) return
    // Without one edit, the later moves of a manual schedule would name messages that were never sent.
    if (usesManualDelivery(player.run().plan.scenario)) return
    isUpdating = true
    const run = player.run()
    const key = getStateKey()
    const { moment } = player.getState()
    const isCurrent = () => !isStopped && player.run() === run && getStateKey() === key
    const result = await compute(run, moment, player.session().placed?.at)
    if (isStopped) return
    onResult(result)
    const pause = new Promise<void>((resolve) => {
      timer = setTimeout(resolve, THROTTLE_MS)
    })
    const { status, isPreview } = player.getState()
    if (status !== 'playing' && !isPreview) await computePerEdit(result, isCurrent)
    await pause
    isUpdating = false
    if (!isStopped && !isCurrent()) void update()
  }

  const unsubscribers = [player.subscribe(() => void update()), player.onFrame(() => void update())]
  void update()
  return () => {
    isStopped = true
    unsubscribers.forEach((unsubscribe) => unsubscribe())
    clearTimeout(timer)
    client?.terminate()
  }
}

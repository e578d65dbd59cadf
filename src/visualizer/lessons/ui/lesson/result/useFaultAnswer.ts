import { useEffect, useLayoutEffect, useState } from 'react'
import { isFaultOrRepair } from '#engine/simulator/faults/interventions.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Micros } from '#engine/simulator/protocol.ts'
import { isEndlessRun } from '#engine/simulator/run/extension.ts'
import { memoizeWeak } from '#engine/lib/memoize.ts'
import { getPlacedFault } from '#visualizer/player/session.ts'
import { runInWorker } from '#visualizer/base/ui/browser/workers.ts'
import { enqueueResultJob, getRunKey, requestAnswer } from '#visualizer/player/ui/state/result-worker.ts'
import { usePlayerSelector, usePlayerState, useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { listRequestTimes } from '#visualizer/captions/steps/source.ts'
import type { ExplainedEdit } from '#visualizer/results/explained-edit.ts'
import type { FaultAnswer, Result } from '#visualizer/results/result.ts'
import { tellAnswer } from '#visualizer/results/tell.ts'
import { findCaptionEdit, findEdit, getCaptionPlan, isPrepared } from './caption-edit.ts'
import { describeEdit, findDrawnResult } from './result-caption.ts'
import type { Player } from '#visualizer/player/player.ts'
import { setHighlightSources } from '#visualizer/player/ui/state/highlight.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'

/** Identifies the edits that can have a result. */
const getEditsKey = memoizeWeak((plan: RunPlan) =>
  JSON.stringify(plan.script.filter((entry) => (isEndlessRun(plan) ? isFaultOrRepair(entry) : entry.do !== 'op'))),
)

/** Starts the worker while the user aims a fault tool. If that fails, the first answer tries again. */
export function prepareAnswers({ scenario }: RunPlan): void {
  enqueueResultJob(() => runInWorker('result', (api) => api.load(scenario))).catch(() => undefined)
}

interface FoundAnswer {
  readonly answer: FaultAnswer | undefined
  /** True if the user has dragged a fault since, or if the first answer to a placed fault is not known yet. */
  readonly isStale: boolean
}

/** An answer with the plan and the edit that it is about. */
interface Received extends ExplainedEdit {
  readonly plan: RunPlan
  readonly answer: FaultAnswer | undefined
}

/** The figures keep a player's last answer while a tool, a pause point or a step of Why? has the caption. */
const lastReceived = new WeakMap<Player, Received>()

/** Returns the answer to the user's edit, once it is known and if there is one. The figures show the same answer. */
export function useFaultAnswer(explained: ExplainedEdit): FoundAnswer {
  const { index, lastIndex } = explained
  const workspace = useWorkspace()
  const { player } = workspace
  usePlayerState()
  const runKey = usePlayerSelector(() => getRunKey(player.run().plan))
  const [received, setReceived] = useState(() => ifCurrent(lastReceived.get(player), explained, player))

  useEffect(() => {
    let isMounted = true
    const isCurrent = () => isMounted && getRunKey(player.run().plan) === runKey
    void enqueueResultJob(async () => {
      if (!isCurrent()) return
      const { plan } = player.run()
      const answer = await requestAnswer(getCaptionPlan(workspace), { index, lastIndex }, listRequestTimes(player))
      // While the pointer moves, no answer is still current when it arrives.
      if (isCurrent() || player.getState().isPreview) setReceived({ plan, index, lastIndex, answer })
    })
    return () => void (isMounted = false)
  }, [workspace, player, runKey, index, lastIndex])

  useEffect(() => {
    if (received) lastReceived.set(player, received)
    setHighlightSources(player, { edit: () => findEditResult(workspace, received) })
  }, [workspace, player, received])

  useSteps(explained, ifCurrent(received, explained, player))
  return toFoundAnswer(received, explained, player)
}

/** Plays the steps from the edit to its results. If a fault was placed at another time, goes to its result at once. */
function useSteps(explained: ExplainedEdit, current: Received | undefined): void {
  const workspace = useWorkspace()
  const { player } = workspace
  const { plan } = player.run()
  const { index } = explained

  useLayoutEffect(() => {
    const edit = findEdit(workspace, index)
    if (edit) tellAnswer(player, edit, describeEdit(player, edit, isPrepared(edit, workspace)), current ?? 'pending')
    // Without the caption, no answer arrives.
    return current ? undefined : () => player.tell({ steps: [], isPending: false })
  }, [workspace, player, plan, index, current])

  const expectedAt = isEndlessRun(plan) ? findExpectedTime(player, current?.answer) : undefined
  useEffect(() => player.expect(expectedAt), [player, expectedAt])
}

/** Returns the time of the last result, unless placing the fault has already taken the playhead that far. */
function findExpectedTime(player: Player, answer: FaultAnswer | undefined): Micros | undefined {
  const last = answer?.results.at(-1)
  if (!last) return undefined

  const placed = getPlacedFault(player.session())
  return placed && last.at <= placed.resultAt ? undefined : last.at
}

function findEditResult(workspace: Workspace, received: Received | undefined) {
  const explained = findCaptionEdit(workspace)
  if (!explained) return undefined

  const { answer, isStale } = toFoundAnswer(received, explained, workspace.player)
  return isStale ? null : findDrawnResult(workspace.player, answer)
}

function hasSameEdits(received: Received, { index, lastIndex }: ExplainedEdit, player: Player): boolean {
  const isOfSameEdit = received.index === index && received.lastIndex === lastIndex
  return isOfSameEdit && getEditsKey(received.plan) === getEditsKey(player.run().plan)
}

function ifCurrent(received: Received | undefined, explained: ExplainedEdit, player: Player): Received | undefined {
  if (!received || !hasSameEdits(received, explained, player)) return undefined
  return getRunKey(received.plan) === getRunKey(player.run().plan) ? received : undefined
}

function toFoundAnswer(received: Received | undefined, explained: ExplainedEdit, player: Player): FoundAnswer {
  if (ifCurrent(received, explained, player)) return { answer: received?.answer, isStale: false }
  if (getPlacedFault(player.session())) return { answer: received?.answer, isStale: true }
  if (!received?.answer || !hasSameEdits(received, explained, player)) return { answer: undefined, isStale: false }

  // While a new request or a later end is being taken into account, what has been shown stays.
  const { at } = player.getState()
  // In a sandbox, the new request may show an effect after all.
  const isDoubtful = ({ kind }: Result) => kind === 'unchanged' && isEndlessRun(received.plan)
  const results = received.answer.results.filter((result) => !isDoubtful(result) && result.at <= at)
  return { answer: { ...received.answer, results, isCutShort: false }, isStale: false }
}

import { useEffect } from 'react'
import { flushSync } from 'react-dom'
import type { Micros } from '../../core/engine/protocol.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { isSameJsonValue } from '../../runtime/share-link/edits.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { isLecturePart, getLecturePosition, setLecturePosition } from '../../ui/state/lecture-position.ts'
import { showOpenError } from '../share/open-link.ts'
import { isOnLadder, programOf, seat, type EditingContext } from './editing-context.ts'
import { heldIn } from './grader-pool.ts'
import { beginningOf, played, workOn } from './open.ts'
import { showSide } from './state.ts'
import type { Judging, Story } from './useGrading.ts'

/** Runs that somebody has made by hand and then gone on writing under. */
const handmade = new WeakSet<Player>()

/** Runs that somebody has asked for, or moved in. */
const lookedAt = new WeakSet<Player>()

const isHandmade = ({ player }: Workspace): boolean => handmade.has(player) || player.getState().canUndo

/** The story comes on the stage by itself, but never in place of a run that somebody is looking at, has made, or was sent. */
function givesWay(work: Workspace): boolean {
  const wasSent = work.sharedScript !== undefined && !isLecturePart(work)
  const isPlaying = work.player.getState().status === 'playing'
  return !wasSent && !isPlaying && !lookedAt.has(work.player) && !isHandmade(work)
}

function noteMoving({ player }: Workspace): () => void {
  const { at } = player.getState()
  return player.onFrame((now) => void (now !== at && lookedAt.add(player)))
}

/** Which run of a desk's program is on the stage. These take each other's place without a step in the browser's history. */
export function useStaging(desk: EditingContext, { story, trials }: Judging, put: (work: Workspace) => void) {
  const work = useWorkspace()
  const stage = useStableCallback((next: Workspace) => {
    const place = getLecturePosition(work)
    if (place) setLecturePosition(place, next)
    useUi.setState(({ selection }) => ({
      menu: null,
      selection: selection?.kind === 'node' ? selection : null,
    }))
    // Every run of a stranger's program says whose it is.
    put(seat({ ...next, hasCustomText: work.hasCustomText === true && !isOnLadder(desk) }, desk))
  })
  const stageChosen = useStableCallback((chosen: Workspace) => {
    lookedAt.add(chosen.player)
    // A newer text may have been played meanwhile.
    if (programOf(chosen) === programOf(work)) stage(chosen)
  })
  const offer = useStableCallback(({ scenario, run }: Story) => {
    if (!givesWay(work)) return
    const isAsBefore =
      isSameJsonValue(scenario.script, work.origin.script) && isSameJsonValue(scenario.workload, work.origin.workload)
    stage(workOn(scenario, run, isAsBefore ? Math.min(work.player.getState().at, run.plan.endsAt) : beginningOf(run)))
  })
  const stageUnasked = useStableCallback((next: Workspace) => {
    // At once: a key that came before the next rendering would move the run that is leaving.
    if (givesWay(work) && programOf(next) === programOf(work)) flushSync(() => stage(next))
  })
  // What is left of an old failure shows nothing of a program that holds: a whole run does.
  const offerWhole = useStableCallback((scenario: Scenario) => {
    if (givesWay(work)) played(scenario).then(stageUnasked, showOpenError)
  })
  const whole = heldIn(trials) === trials.length ? trials[0]?.scenario : undefined
  useEffect(() => noteMoving(work), [work])
  useEffect(() => story && offer(story), [story, offer])
  useEffect(() => whole && offerWhole(whole), [whole, offerWhole])

  return {
    /** The same run as the one that is shown, under a newer text. */
    replay: (next: Workspace) => {
      if (isHandmade(work)) handmade.add(next.player)
      stage(next)
    },
    show: (scenario: Scenario, at?: Micros) => {
      showSide('run')
      lookedAt.add(work.player)
      if (scenario === work.origin && !isHandmade(work)) work.player.seek(at ?? beginningOf(work.player.run()))
      else if (scenario === story?.scenario) stageChosen(workOn(scenario, story.run, at ?? beginningOf(story.run)))
      else played(scenario, at).then(stageChosen, showOpenError)
    },
  }
}

import { useEffect, useRef } from 'react'
import type { Broadcast } from '../../../runtime/classroom/messages.ts'
import { getCurrentChoice } from '../../../runtime/classroom/student.ts'
import { encodeLecture } from '../../../runtime/share-link/lecture-link.ts'
import { locateAllStops } from '../../../runtime/player/sync.ts'
import { isMomentAfter } from '../../../runtime/player/stepping.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { setPlayhead, showStop, simulateToStep, type StopAnswer } from '../../../runtime/player/session.ts'
import { getStopKey } from '../../../runtime/player/stops.ts'
import { useOpener, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { openSharedLink, type WorkspaceOpener, type Workspace } from '../../../ui/state/workspace.ts'
import { leaveLecture, getLecturePosition } from '../../../ui/state/lecture-position.ts'
import { markKept } from '../../saved-work/unsaved.ts'
import { complain } from '../../share/open.ts'
import { openLinked } from '../../lecture/open-link.ts'
import { usePhone, useView } from './store.ts'

/** The lab behind a room: the lecturer's run, played by this phone itself, or a run of its own. */

/** The link of each player that still has the lecturer's run and nothing else. */
const followed = new WeakMap<Player, string>()

/** Where the lecturer stands. `choice`: what this phone has answered there. `isOwn`: paused, and with nothing asked, to be broken. */
function standAt(
  { player }: Workspace,
  { moment, question }: Broadcast,
  choice: number | undefined,
  isOwn: boolean,
): void {
  if (!moment) return
  const run = player.run()
  const there = simulateToStep(run.timeline, Math.min(moment.at, run.plan.endsAt), moment.steps)
  const isPlaying = moment.isPlaying && !isOwn
  const now = player.getState()
  // The message has taken a while: a run that plays would jump back by that.
  if (isPlaying && now.status === 'playing' && now.speed === moment.speed && now.at >= there.at) return
  const halts = locateAllStops(run)
  const shown = isOwn ? undefined : halts.find(({ index }) => index === moment.stop)
  const isAsking = question !== undefined && !question.votes
  // By itself it waits at the next question only.
  const passed = halts.filter((each) =>
    each === shown ? !isAsking : each.stop.ask === undefined || !isMomentAfter(each.moment, there),
  )
  const answers = new Map<string, StopAnswer>(
    passed.map((each) => [getStopKey(each.stop), (each === shown ? choice : undefined) ?? 'skip']),
  )
  const session = { ...player.session(), stop: null, loop: null, answers, speed: moment.speed }
  player.setSession(setPlayhead(shown ? showStop(session, shown) : session, there), isPlaying)
}

/** Keeps the lab at the lecturer's run and moment for as long as this phone follows. */
export function useFollowing(): void {
  const work = useWorkspace()
  const opener = useOpener()
  const { lab, isGivingWay } = useView()
  const part = usePhone(({ phone }) => phone?.broadcast?.part)
  const where = usePhone(({ phone }) => JSON.stringify([phone?.broadcast?.moment, phone?.broadcast?.question?.link]))
  const isWanted = lab === 'following' || lab === 'taking'

  useEffect(() => {
    if (!isWanted || part === undefined || followed.get(work.player) === part) return undefined
    let isLate = false
    const open = async () => {
      const next = await openSharedLink(part)
      if (isLate) return
      followed.set(next.player, part)
      putAside(work)
      leaveLecture(next)
      await opener.workspace(() => Promise.resolve(next))
    }
    open().catch(complain)
    return () => {
      isLate = true
    }
  }, [isWanted, part, work, opener])

  useEffect(() => {
    const { phone } = usePhone.getState()
    if (!isWanted || !phone?.broadcast || part === undefined || followed.get(work.player) !== part) return
    standAt(work, phone.broadcast, getCurrentChoice(phone), lab === 'taking')
    if (lab === 'taking') useView.setState({ lab: 'own' })
    if (isGivingWay) useView.setState({ isInFront: false, isGivingWay: false })
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- receipts change what was said, and move nothing
  }, [isWanted, isGivingWay, lab, part, where, work])

  useTakingOver(work)
}

function stopFollowing(): void {
  if (useView.getState().lab === 'following') useView.setState({ lab: 'own' })
}

/** Whoever breaks something, or opens something else, follows no more. */
function useTakingOver({ player }: Workspace): void {
  const before = useRef(player)
  useEffect(() => {
    if (followed.has(before.current) && !followed.has(player)) stopFollowing()
    before.current = player
    const run = player.run()
    return player.subscribe(() => {
      if (player.run() !== run && followed.delete(player)) stopFollowing()
    })
  }, [player])
}

/** What was done in the exercise is there still when the lecturer was followed in between. */
let doing: { readonly id: number; readonly work: Workspace } | undefined

/** The room leads back to an exercise. Saved work would open the run without its goal, so that is not offered. */
function putAside(work: Workspace): void {
  const { exercise } = useView.getState()
  if (!exercise || !isExercise(work, exercise.link)) return
  doing = { id: exercise.id, work }
  markKept(work)
}

export async function doExercise(
  exercise: NonNullable<Broadcast['exercise']>,
  present: Workspace,
  opener: WorkspaceOpener,
) {
  useView.setState({ lab: 'own', exercise })
  const open = async () => {
    if (doing?.id !== exercise.id) doing = { id: exercise.id, work: await openLinked(exercise.link) }
    return doing.work
  }
  const asked = askedNow()
  if (!isExercise(present, exercise.link)) await opener.workspace(open)
  // A question may have come meanwhile.
  if (askedNow() === asked) useView.setState({ isInFront: false })
}

const askedNow = () => usePhone.getState().phone?.broadcast?.question?.id

/** Whether that work is the one part of the lecture that the link holds. */
export function isExercise(work: Workspace, link: string): boolean {
  const lecture = getLecturePosition(work)?.lecture
  return lecture ? encodeLecture(lecture) === link : false
}

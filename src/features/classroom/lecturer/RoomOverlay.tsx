import { useEffect } from 'react'
import { listenForShortcuts } from '../../../ui/browser/keyboard-shortcuts.ts'
import { useStableCallback } from '../../../ui/hooks/useStableCallback.ts'
import { useOpener, usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { BigPlayButton } from '../../../ui/timeline/transport/BigPlayButton.tsx'
import { CaptionBox } from '../../lesson/caption/CaptionBox.tsx'
import { putInto, turn } from '../../lecture/playback/navigate.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { Bars, scoreText, sumOf } from '../Bars.tsx'
import { formatEpochDay } from '../../../ui/locale/calendar-day.ts'
import { strings as room } from '../strings.ts'
import { ManualCount } from './ManualCount.tsx'
import { votesBefore } from './save.ts'
import { partOf, questionOf, showToRoom } from './broadcast.ts'
import { changeAsked, countsAt, useRoom } from './store.ts'
import { useIsDeserted } from './errors.ts'
import { Invitation } from './Invitation.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { strings } from './strings.ts'

/** What a room adds to the lecturer's page: the code and the count beside the stage, and the bars once the vote is closed. */
export function RoomOverlay() {
  const work = useWorkspace()
  const opener = useOpener()
  const { stop, at, status, beside } = usePlayerState()
  const { lecturer, box, isCountingHands, isCodeUp } = useRoom()
  const isHall = useUi(({ theme, tool }) => theme === 'projector' && tool === null)
  const isDeserted = useIsDeserted()
  useLecturePosition()
  useEffect(() => showToRoom(work), [work])

  const isOn = lecturer !== null || isCountingHands
  const { asked, isOpen = false } = (isOn && status !== 'playing' && stop?.at === at && questionOf(work)) || {}
  const goOn = () => (status === 'asking' ? void turn(work, putInto(work, opener), 1) : work.player.continueFromStop())
  useEnter(asked && goOn)
  // Whoever begins to play wants the whole stage.
  useEffect(() => {
    if (status === 'playing') useRoom.setState({ isCodeUp: false })
  }, [status])

  if (asked?.isClosed && status === 'asking') {
    return (
      <aside aria-label={strings.wall()} className="wall">
        <p className="text-24 font-bold">{strings.wasClosed()}</p>
        <Button variant="outline" className="text-14" onClick={() => changeAsked(asked.id, { isClosed: false })}>
          {strings.openAgain()}
        </Button>
      </aside>
    )
  }
  const counts = asked ? countsAt(asked, box) : []
  if (asked && !isOpen && sumOf(counts) > 0) {
    const { options = [] } = asked.stop
    const before = votesBefore(asked)
    return (
      <>
        <aside aria-label={strings.wall()} className="wall">
          <output className="wall-score">{scoreText(options, counts)}</output>
          {before && (
            <p className="text-20 text-muted">
              {strings.earlier({ day: formatEpochDay(before.day), score: scoreText(options, before.counts) })}
            </p>
          )}
        </aside>
        <section aria-label={room.results()} className="hall-bars">
          <Bars options={options} counts={counts} before={before} />
        </section>
      </>
    )
  }
  const open = isOpen ? asked : undefined
  const goal = lecturer && !open ? partOf(work)?.goal : undefined
  if (!open && !goal && !(lecturer && isCodeUp)) return null
  // Until its run is played, the exercise is what the hall is to read.
  const isTaskSaid = isHall && at === 0 && !stop && !beside
  return (
    <>
      {goal && isTaskSaid && (
        <div className="hall-task contents">
          <CaptionBox tone="plain" over={strings.exercise()} text={translate(goal.say)} action={<BigPlayButton />} />
        </div>
      )}
      <aside aria-label={strings.wall()} className="wall" data-voting={open && ''}>
        {goal && !isTaskSaid && (
          <p className="line-clamp-3 shrink-0 text-18 leading-tight font-bold">{translate(goal.say)}</p>
        )}
        {lecturer && <Invitation lecturer={lecturer} question={open?.id} isDeserted={isDeserted} />}
        {open && isCountingHands && <ManualCount key={open.id} asked={open} onDone={goOn} />}
        {open && (
          <Button variant="outline" className="text-14" aria-keyshortcuts="Enter PageDown" onClick={goOn}>
            {strings.closeVote()}
          </Button>
        )}
      </aside>
    </>
  )
}

const CONTROLS = 'button, a, input, select, textarea, summary, dialog, [role=button], [role=menu], [contenteditable]'

/** Enter does that, unless something has the focus that has its own use for it. */
function useEnter(go: (() => void) | undefined): void {
  const find = useStableCallback(({ key, repeat }: KeyboardEvent, focused: Element) =>
    key === 'Enter' && !repeat && !focused.closest(CONTROLS) ? go : undefined,
  )
  const isWanted = go !== undefined
  // Whoever has opened the room by keys has left the focus on the menu, which Enter would open before the hall.
  useEffect(() => {
    if (isWanted) document.querySelector<HTMLElement>('.hall-menu :focus')?.blur()
  }, [isWanted])
  useEffect(() => listenForShortcuts(find), [find])
}

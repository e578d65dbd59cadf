import { useEffect, useMemo, useRef, type ReactNode } from 'react'
import { SHORT_CODE_LENGTH, shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import { getCurrentChoice, isVoteCounted, type PhoneState } from '../../../runtime/classroom/student.ts'
import { decodeQuestionLink } from '../../../runtime/classroom/question.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Logo } from '../../../ui/components/Icon.tsx'
import { Modal } from '../../../ui/components/FullPageDialog.tsx'
import { useOpener, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { broker, roomInAddress } from '../state.ts'
import { strings as room } from '../strings.ts'
import { Ballot, Outcome } from './Ballot.tsx'
import { JoinForm } from './JoinForm.tsx'
import { doExercise, isExercise } from './lab.ts'
import { joinRoom, leaveRoom, usePhone, useView } from './store.ts'
import { strings } from './strings.ts'

/** The room, over the whole page. */
export function RoomPage() {
  const { phone, isElsewhere } = usePhone()
  const isIn = phone?.broadcast && phone.status !== 'over' && !isElsewhere
  return (
    <Modal
      aria-label={strings.page()}
      className="flex-col overflow-y-auto bg-bg text-ink open:flex"
      onClose={() => (isIn ? useView.setState({ isInFront: false }) : leaveRoom())}
    >
      <header className="flex min-h-13 shrink-0 items-center gap-3 border-b border-line pe-2 ps-4">
        <Logo />
        <p className="flex-1 font-mono text-20 font-bold">{phone?.broadcast && shortRoomCode(phone.session.code)}</p>
        <Button className="text-14" onClick={leaveRoom}>
          {strings.leave()}
        </Button>
      </header>
      <div className="mx-auto flex w-full max-w-160 flex-1 flex-col gap-4 p-4">
        {phone && isElsewhere ? (
          <Told text={strings.elsewhere()}>
            <Button variant="filled" onClick={() => joinRoom(phone.session.code)}>
              {strings.takePartHere()}
            </Button>
          </Told>
        ) : phone?.status === 'over' ? (
          <Told text={strings.over()}>
            <Button variant="filled" onClick={leaveRoom}>
              {strings.toLab()}
            </Button>
          </Told>
        ) : isIn ? (
          <Inside phone={phone} />
        ) : (
          <JoinForm phone={phone} />
        )}
      </div>
    </Modal>
  )
}

/** Whatever is new is read out, from its heading on. */
function Told({ text, children }: { text: string; children?: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null)
  // oxlint-disable-next-line react/exhaustive-effect-dependencies -- again for each new text
  useEffect(() => heading.current?.focus(), [text])
  return (
    <>
      <h1 ref={heading} tabIndex={-1} className="text-24 leading-tight font-bold outline-none">
        {text}
      </h1>
      {children}
    </>
  )
}

/** Only of the embedded broker does the page know that it has rules. */
const isUnguarded = () => broker?.isEmbedded === false && roomInAddress.read()?.length === SHORT_CODE_LENGTH

function Inside({ phone }: { phone: PhoneState }) {
  const { status, broadcast: said, dropped } = phone
  const { link, votes } = said?.question ?? {}
  const stop = useMemo(() => (link === undefined ? undefined : decodeQuestionLink(link)), [link])
  const choice = getCurrentChoice(phone)
  const isAsked = stop !== undefined && !votes
  const trouble = status === 'in' ? undefined : status === 'away' ? strings.away() : strings.lost()
  return (
    <Told text={stop ? translate(stop.ask ?? '') : strings.waiting()}>
      {!stop && <p className="text-18 text-muted">{strings.aboutWaiting()}</p>}
      {!stop && isUnguarded() && <p className="text-14 text-muted">{strings.typed()}</p>}
      {isAsked && <p className="-mt-2 text-14 text-muted">{translate(stop.say)}</p>}
      {isAsked && <Ballot stop={stop} choice={choice} />}
      {stop && votes && <Outcome stop={stop} votes={votes} choice={choice} />}
      {votes && choice !== undefined && !isVoteCounted(phone) && (
        <p className="text-14 font-semibold">{strings.notCounted()}</p>
      )}
      <output className={`text-center text-14 font-semibold ${trouble ? '' : 'text-muted'}`}>
        {trouble ?? (isAsked && (choice === undefined ? strings.choose() : strings.sent()))}
      </output>
      <Ways phone={phone} isAsked={isAsked} />
      {dropped > 0 && <p className="text-13 text-muted">{room.dropped({ count: dropped })}</p>}
    </Told>
  )
}

/** From the room into the lab. A run of one's own would give the answer away, so it is offered after a vote, and none during one. */
function Ways({ phone, isAsked }: { phone: PhoneState; isAsked: boolean }) {
  const work = useWorkspace()
  const opener = useOpener()
  const hasOwn = useView(({ lab }) => lab === 'own')
  const last = useView((view) => view.exercise)
  // It can be handed in for as long as the room is open.
  const { part, exercise = last, question } = phone.broadcast ?? {}
  const toLab = (name: string, lab: 'taking' | 'following') => ({
    name,
    go: () => useView.setState({ isGivingWay: true, lab }),
  })
  const [own, follow] = [toLab(strings.breakIt(), 'taking'), toLab(strings.follow(), 'following')]
  const onward = [
    ...(exercise ? [{ name: strings.exercise(), go: () => void doExercise(exercise, work, opener) }] : []),
    ...(part === undefined ? [] : question ? [own, follow] : [follow]),
  ]
  const back = { name: strings.backToOwn(), go: () => useView.setState({ isInFront: false }) }
  const isDoing = exercise !== null && isExercise(work, exercise.link)
  const ways = [...(isAsked ? [] : onward), ...(hasOwn && (isAsked || !isDoing) ? [back] : [])]
  return (
    <div className="mt-auto flex flex-col gap-2 empty:hidden">
      {ways.map(({ name, go }, place) => (
        <Button
          key={name}
          variant={place === 0 && !isAsked ? 'filled' : 'outline'}
          className="min-h-12 rounded-card!"
          onClick={go}
        >
          {name}
        </Button>
      ))}
    </div>
  )
}

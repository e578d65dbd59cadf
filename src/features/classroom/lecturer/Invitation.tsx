import { useMemo } from 'react'
import { isResponseLimitReached, countParticipants } from '../../../runtime/classroom/inbox.ts'
import { shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { LecturerState } from '../../../runtime/classroom/lecturer.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { codeOf, isForPhones } from '../../qr-code/code.ts'
import { QrCode } from '../../qr-code/QrCode.tsx'
import { hallAddress, site } from '../../share/site.ts'
import { recount, useRoom } from './store.ts'
import { troubleText } from './errors.ts'
import { strings } from './strings.ts'

interface InvitationProps {
  readonly lecturer: LecturerState
  /** The one that is open. */
  readonly question: number | undefined
  readonly isDeserted: boolean
}

/** Where links lead may be a copy on the web, which knows nothing of this laptop's broker. */
const page = hallAddress || site.address
const toType = hallAddress ? `${hallAddress}room` : `${page}?room`

/** The way into the room, and how many have taken it. Never who chose what: nobody is to follow the crowd. */
export function Invitation({ lecturer, question, isDeserted }: InvitationProps) {
  const { code, isOwn, content: shown } = lecturer
  const trouble = useRoom(troubleText)
  const modules = useMemo(() => codeOf(`${page}?room=${code}`), [code])
  const typed = shortRoomCode(code)
  const stuffed = [question, shown.exercise?.id].find(
    (id) => id !== undefined && isResponseLimitReached(lecturer.inbox, id),
  )
  const isTooLong = question !== undefined && shown.moment === undefined && lecturer.status === 'open'
  return (
    <>
      {isOwn && isForPhones && (
        <>
          {modules && <QrCode label={strings.scan()} modules={modules} />}
          <p dir="ltr" className="wall-address">
            {toType.replace(/^https?:\/\//, '')}
          </p>
        </>
      )}
      {isOwn && (
        <p dir="ltr" className="wall-code">
          <span aria-hidden="true">{typed}</span>
          <span className="sr-only">{strings.code({ letters: typed.split('').join(' ') })}</span>
        </p>
      )}
      {isOwn && <p className="text-24 font-bold tabular-nums">{countText(lecturer, question)}</p>}
      <output className="text-14 leading-tight">
        {trouble ??
          (stuffed !== undefined
            ? strings.isFull()
            : isTooLong
              ? strings.tooLong()
              : isDeserted && strings.nobodyYet())}
      </output>
      {stuffed !== undefined && (
        <Button variant="link" className="text-14" onClick={() => recount(stuffed)}>
          {strings.recount()}
        </Button>
      )}
      {trouble === undefined && isDeserted && (
        <Button variant="link" className="text-14" onClick={() => useUi.getState().openDrawer('room')}>
          {strings.whatToDo()}
        </Button>
      )}
    </>
  )
}

function countText({ inbox: box, content: shown }: LecturerState, question: number | undefined): string {
  if (question !== undefined) {
    return strings.voted({ votes: box.votes.get(question)?.size ?? 0, count: countParticipants(box, question) })
  }
  const links = shown.exercise && box.submissions.get(shown.exercise.id)
  return links?.size ? strings.handedIn({ count: links.size }) : strings.phones({ count: box.connected.size })
}

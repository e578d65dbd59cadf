import { useEffect, useState, type SyntheticEvent } from 'react'
import { parseRoomCode, shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { PhoneState } from '../../../runtime/classroom/student.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { textFieldClass } from '../../../ui/components/TextArea.tsx'
import { loadMqtt } from '../connection.ts'
import { broker, roomInAddress } from '../state.ts'
import { joinRoom } from './store.ts'
import { strings } from './strings.ts'

/** Until a lecturer is heard: the code, and why there is none. */
export function JoinForm({ phone }: { phone: PhoneState | null }) {
  const [given] = useState(() => roomInAddress.read() ?? '')
  const [text, setText] = useState(shortRoomCode(given))
  const [isNoCode, setNoCode] = useState(given !== '' && parseRoomCode(given) === undefined)
  useEffect(() => {
    if (broker) loadMqtt().catch(() => undefined)
  }, [])
  const isScanned = text !== given && text === shortRoomCode(given) && parseRoomCode(given) !== undefined
  const join = (event: SyntheticEvent) => {
    event.preventDefault()
    const code = parseRoomCode(isScanned ? given : text)
    setNoCode(code === undefined)
    if (code !== undefined) joinRoom(code)
  }
  return (
    <form className="flex flex-col gap-4" onSubmit={join}>
      <h1 className="text-24 font-bold">{strings.join()}</h1>
      {broker ? (
        <>
          <label className="font-semibold">
            {strings.code()}
            <input
              dir="ltr"
              autoCapitalize="characters"
              autoComplete="off"
              autoCorrect="off"
              spellCheck={false}
              enterKeyHint="go"
              maxLength={24}
              aria-invalid={isNoCode}
              className={`${textFieldClass} mt-1 h-18 text-center font-mono text-[2.5rem]! font-bold tracking-widest uppercase`}
              value={text}
              onChange={({ target }) => setText(target.value)}
            />
          </label>
          <Button type="submit" variant="filled" className="min-h-12">
            {strings.enter()}
          </Button>
          <output className="font-semibold">{isNoCode ? strings.noCode() : phone && statusText(phone)}</output>
          <p className="text-14 text-muted">{strings.private()}</p>
          {!isScanned && !broker.isEmbedded && <p className="text-14 text-muted">{strings.typed()}</p>}
        </>
      ) : (
        <p>{strings.noBroker()}</p>
      )}
    </form>
  )
}

function statusText({ status, session: seat }: PhoneState): string {
  if (status === 'unreachable') return strings.unreachable()
  return status === 'nobody' || status === 'away'
    ? strings.nobody({ code: shortRoomCode(seat.code) })
    : strings.looking()
}

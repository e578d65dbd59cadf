import { useEffect, useState, type SyntheticEvent } from 'react'
import { parseRoomCode, shortRoomCode } from '#teach/classroom/room-code.ts'
import type { StudentPhoneState } from '#teach/classroom/student.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { textFieldClass } from '#visualizer/base/ui/components/TextArea.tsx'
import { loadMqtt } from '../broker-connection.ts'
import { mqttBrokerConfig, roomCodeUrlParam } from '../room-config.ts'
import { joinRoom } from './phone-store.ts'

/** The room code form and connection status, shown until the lecturer's first broadcast arrives. */
export function JoinRoomForm({ phone }: { phone: StudentPhoneState | null }) {
  const [urlCode] = useState(() => roomCodeUrlParam.read() ?? '')
  const [text, setText] = useState(shortRoomCode(urlCode))
  const [isInvalid, setInvalid] = useState(urlCode !== '' && parseRoomCode(urlCode) === undefined)
  useEffect(() => {
    if (mqttBrokerConfig) loadMqtt().catch(() => undefined)
  }, [])
  const isScanned = text !== urlCode && text === shortRoomCode(urlCode) && parseRoomCode(urlCode) !== undefined
  const join = (event: SyntheticEvent) => {
    event.preventDefault()
    const code = parseRoomCode(isScanned ? urlCode : text)
    setInvalid(code === undefined)
    if (code !== undefined) joinRoom(code)
  }
  return (
    <form className="flex flex-col gap-4" onSubmit={join}>
      <h1 className="text-24 font-bold">Join a lecture</h1>
      {mqttBrokerConfig ? (
        <>
          <label className="font-semibold">
            Room code
            <input
              autoCapitalize="characters"
              autoComplete="off"
              autoCorrect="off"
              spellCheck={false}
              enterKeyHint="go"
              maxLength={24}
              aria-invalid={isInvalid}
              className={`${textFieldClass} mt-1 h-18 text-center font-mono text-[2.5rem]! font-bold tracking-widest uppercase`}
              value={text}
              onChange={({ target }) => setText(target.value)}
            />
          </label>
          <Button type="submit" variant="filled" className="min-h-12">
            Join
          </Button>
          <output className="font-semibold">
            {isInvalid
              ? 'A room code has four letters or digits. It never contains I, O, 0 or 1.'
              : phone && describeStatus(phone)}
          </output>
          <p className="text-14 text-muted">
            No personal data is requested or sent, unless you add your name to an exercise.
          </p>
          {!isScanned && !mqttBrokerConfig.isEmbedded && (
            <p className="text-14 text-muted">
              If you type the room code, your phone cannot verify the lecturer’s identity. It trusts the first lecturer
              it finds in the room, who could be an impostor if the server has no access control. Scan the QR code to
              avoid this risk.
            </p>
          )}
        </>
      ) : (
        <p>This copy of Faultline does not support live voting. Open the address shown on your lecturer’s screen.</p>
      )}
    </form>
  )
}

function describeStatus({ status, session }: StudentPhoneState): string {
  if (status === 'unreachable')
    return 'Cannot reach the room. Retrying… Some guest networks block WebSockets, which voting requires. Try the university network or your lecturer’s hotspot, turn off your VPN, or raise your hand instead.'
  return status === 'noLecturer' || status === 'lecturerOffline'
    ? `No room found with the code ${shortRoomCode(session.code)}. Check the code on your lecturer’s screen. If it is correct, the room is not open right now.`
    : 'Looking for the room…'
}

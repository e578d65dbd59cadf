import { useEffect, useState, type SyntheticEvent } from 'react'
import { Button } from '../../../ui/components/Button.tsx'
import { textFieldClass } from '../../../ui/components/TextArea.tsx'
import { loadMqtt } from '../connection.ts'
import { broker } from '../state.ts'
import { keepLogin, loginAt } from './storage.ts'
import { closeRoom, openRoom, useRoom } from './store.ts'
import { strings } from './strings.ts'

/** Before a room is open: what it is, what the broker wants, and what one without rules cannot do. `onOpen`: once it is. */
export function OpenRoomForm({ onOpen }: { onOpen: () => void }) {
  const isOpening = useRoom(({ lecturer }) => lecturer !== null)
  const hasVotes = useRoom(({ box: { votes } }) => votes.size > 0)
  const [login, setLogin] = useState((broker && loginAt(broker.url)) ?? { username: '', password: '' })
  const [isRemembered, setRemembered] = useState(true)
  useEffect(() => {
    if (broker) loadMqtt().catch(() => undefined)
    return useRoom.subscribe(({ lecturer }) => lecturer?.isOwn && onOpen())
  }, [onOpen])
  if (!broker) return <p>{strings.noBroker()}</p>
  const { url, isEmbedded } = broker
  const open = (event: SyntheticEvent) => {
    event.preventDefault()
    const given = login.username.trim() === '' ? undefined : { ...login, username: login.username.trim() }
    if (!isEmbedded) keepLogin(url, given, isRemembered)
    closeRoom()
    openRoom(given)
  }
  return (
    <form className="flex flex-col gap-3" onSubmit={open}>
      <p>{strings.about()}</p>
      {hasVotes && <p className="text-14 font-semibold">{strings.anew()}</p>}
      {!isEmbedded && (
        <>
          <p className="text-14 text-muted">
            {strings.through({ host: new URL(url).host })} {strings.openBroker()}
          </p>
          {(['username', 'password'] as const).map((field) => (
            <label key={field} className="text-14 font-semibold">
              {field === 'username' ? strings.name() : strings.password()}
              <input
                type={field === 'username' ? 'text' : 'password'}
                autoComplete={field === 'username' ? field : 'current-password'}
                autoCapitalize="none"
                className={`${textFieldClass} mt-1 h-11 font-normal`}
                value={login[field]}
                onChange={({ target }) => setLogin({ ...login, [field]: target.value })}
              />
            </label>
          ))}
          <label className="flex min-h-11 items-center gap-3 text-14">
            <input
              type="checkbox"
              className="size-5"
              checked={isRemembered}
              onChange={({ target }) => setRemembered(target.checked)}
            />
            {strings.remember()}
          </label>
        </>
      )}
      <div className="flex flex-wrap gap-2">
        <Button type="submit" variant="filled">
          {strings.open()}
        </Button>
        {isOpening && <Button onClick={closeRoom}>{strings.cancel()}</Button>}
      </div>
    </form>
  )
}

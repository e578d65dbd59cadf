import { useEffect, useState } from 'react'
import { isForPhones } from '../../qr-code/code.ts'
import { broker } from '../state.ts'
import { useRoom, type Room } from './store.ts'
import { strings } from './strings.ts'

/** Why the room is not open, or of no use; undefined where all is well, or there is none. */
export function troubleText({ lecturer, trouble }: Room): string | undefined {
  if (trouble === 'moved') return strings.moved()
  if (!lecturer) return undefined
  if (trouble === 'refused') return broker?.isEmbedded ? strings.notThisMachine() : strings.refused()
  if (trouble === 'mute') return strings.mute()
  if (trouble === 'unreachable') return lecturer.isOwn ? strings.lost() : strings.unreachable()
  if (!lecturer.isOwn) return strings.opening()
  return isForPhones ? undefined : strings.notForPhones()
}

/** A hall has its phones out by then. */
const NOBODY_MS = 45_000

/** A phone that a network keeps away cannot even load the page, so only this side can notice: nobody comes. */
export function useIsDeserted(): boolean {
  const isEmpty = useRoom(
    ({ lecturer, box }) => lecturer?.status === 'open' && box.connected.size + box.votes.size === 0,
  )
  const [isLong, setLong] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setLong(isEmpty), isEmpty ? NOBODY_MS : 0)
    return () => clearTimeout(timer)
  }, [isEmpty])
  return isEmpty && isLong
}

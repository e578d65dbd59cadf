import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { BigPlayButtonView } from './BigPlayButtonView.tsx'

export function BigPlayButton() {
  const player = usePlayer()
  const { status, at } = usePlayerState()
  if (status !== 'paused' || at > 0) return null
  return <BigPlayButtonView onClick={() => player.play()} />
}

import { Icon } from '../../components/Icon.tsx'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { strings } from './strings.ts'

export function BigPlayButton() {
  const player = usePlayer()
  const { status, at } = usePlayerState()
  if (status !== 'paused' || at > 0) return null
  return (
    <button
      type="button"
      onClick={() => player.play()}
      className="big-play flex h-14 w-fit items-center gap-2 rounded-pill bg-ink pe-6 ps-4 text-20 font-bold text-bg"
    >
      <Icon name="play" size={28} />
      {strings.play()}
    </button>
  )
}

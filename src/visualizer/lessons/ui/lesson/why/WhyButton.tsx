import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { useThrowToBoundary } from '#visualizer/base/ui/components/ErrorBoundary.tsx'
import { usePlayer } from '#visualizer/player/ui/state/usePlayer.ts'
import type { Result } from '#visualizer/results/result.ts'

/** Pauses, and opens the list of events that led to a result. `getResult` is called on a click. */
export function WhyButton({ getResult }: { getResult: () => Result | undefined }) {
  const player = usePlayer()
  const onError = useThrowToBoundary()

  const open = () => {
    const result = getResult()
    player.pause()
    import('./open.ts').then(({ openWhy }) => openWhy(player, result)).catch(onError)
  }
  return (
    <Button variant="filled" className="why-button rounded-pill" onClick={open}>
      Why?
    </Button>
  )
}

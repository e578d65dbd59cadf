import { Button } from '#ui/components/Button.tsx'
import { useThrowToBoundary } from '#ui/components/ErrorBoundary.tsx'
import { usePlayer } from '#ui/state/usePlayer.ts'
import type { Result } from '#view-model/results/result.ts'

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

import { LinkError } from '../../../runtime/share-link/error.ts'
import { linkAtOnce } from '../../share/linkTo.ts'
import type { FigureController } from './FigureController.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'

/** Makes a link lead to the figure's very moment, with all that the reader has set and done. Until then it leads to its scenario. */
export function leadToLab(
  link: HTMLAnchorElement,
  running: FigureController,
  { lab, origin, signal }: { lab: string; origin: Scenario; signal: AbortSignal },
): void {
  const aim = async (): Promise<void> => {
    await running.wake()
    const player = running.shown?.player
    if (!player) return
    try {
      link.href = lab + (await linkAtOnce({ origin, isPreset: true, protocol: player.run().plan.protocol, player }))
    } catch (error) {
      if (!(error instanceof LinkError)) throw error
    }
  }
  // For those who copy it, or open it in another tab.
  for (const type of ['pointerenter', 'pointerdown', 'focus']) link.addEventListener(type, () => void aim(), { signal })
  const go = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return
    event.preventDefault()
    void aim().finally(() => open(link.href, link.target || '_self'))
  }
  link.addEventListener('click', go, { signal })
}

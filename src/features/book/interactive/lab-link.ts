import { LinkError } from '../../../runtime/share-link/error.ts'
import { createUncheckedLink } from '../../share/workspace-link.ts'
import type { FigureController } from './FigureController.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'

/** Makes a link open the figure's current state in the lab. `href` is updated on hover, focus or click. */
export function attachLabLink(
  link: HTMLAnchorElement,
  controller: FigureController,
  { labUrl, origin, signal }: { labUrl: string; origin: Scenario; signal: AbortSignal },
): void {
  const updateHref = async (): Promise<void> => {
    await controller.ensureLoaded()
    const player = controller.current?.player
    if (!player) return
    try {
      link.href =
        labUrl + (await createUncheckedLink({ origin, isPreset: true, protocol: player.run().plan.protocol, player }))
    } catch (error) {
      if (!(error instanceof LinkError)) throw error
    }
  }
  // Update early, in case the link is copied or opened in a new tab.
  for (const type of ['pointerenter', 'pointerdown', 'focus'])
    link.addEventListener(type, () => void updateHref(), { signal })
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return
    event.preventDefault()
    void updateHref().finally(() => open(link.href, link.target || '_self'))
  }
  link.addEventListener('click', onClick, { signal })
}

import type { Player } from '../../runtime/player/player.ts'
import { markPagePartLoading } from '../browser/prerender-handoff.ts'
import { useUi } from '../state/ui-store.ts'
import { follow } from './bind-player.ts'

/** The lab's stage: draws a player's run into the element until the returned function is called. `fail` hears what goes wrong later on. */
export function mountStage(svg: SVGSVGElement, player: Player, fail: (error: unknown) => void): () => void {
  const following = follow(svg, player, fail)
  const { drawing } = following
  const select = (): void => drawing.pointing.select(useUi.getState().selection)
  const differ = (): void => drawing.pointing.differ(useUi.getState().differingNodes)
  select()
  differ()
  drawing.pointing.makeTabStop(undefined)

  const stops = [
    useUi.subscribe((ui, before) => {
      if (ui.selection !== before.selection) select()
      if (ui.differingNodes !== before.differingNodes) differ()
      if (ui.theme !== before.theme) requestAnimationFrame(following.measure)
    }),
  ]
  let isOver = false
  const bringRest = async (): Promise<void> => {
    const isThere = markPagePartLoading()
    const [{ attachInput: handsOn }, { callOut }, { joinClash }, { FaultEffects }, { keepAnswers }] = await Promise.all(
      [
        import('./input/attach-input.ts'),
        import('./draw/callout.ts'),
        import('./draw/conflict-line.ts'),
        import('./draw/fault-effects.ts'),
        import('./draw/answers.ts'),
      ],
    )
    drawing.blows = new FaultEffects(drawing)
    if (!isOver) {
      keepAnswers(drawing)
      stops.push(handsOn(svg, drawing, player), joinClash(drawing, player), callOut(drawing, player))
    }
    isThere()
  }
  void bringRest()
  return () => {
    isOver = true
    following.stop()
    for (const stop of stops) stop()
  }
}

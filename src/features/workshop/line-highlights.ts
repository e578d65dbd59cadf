import { msToMicros } from '../../core/engine/protocol.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { dark } from './editor/highlight.ts'
import type { Editor } from './editor/mount.ts'
import { deedsUpTo, lastStepOf, nextAt, senderOf, timesOf, type Deed } from './lines.ts'
import { showSide, useShowing } from './state.ts'
import { strings } from './strings.ts'
import { runInterruptibly } from '../../ui/state/time-slicing.ts'

/** For so many seconds of watching a line stays lit while the run plays. */
const GLOW_SECONDS = 0.35

/** Where the run stands still, the sending of the message that is pointed at or selected; else the program's last step. */
export function shownDeeds(player: Player): readonly Deed[] {
  const { moment, status } = player.getState()
  const { selection } = useUi.getState()
  const birth = useShowing.getState().pointed ?? (selection?.kind === 'message' ? selection.messageId : null)
  const sender = birth && status !== 'playing' ? senderOf(player.run(), birth) : undefined
  const isOnItsWay =
    sender?.event.kind === 'send' && sender.event.step <= moment.step && sender.event.arrivesAt >= moment.at
  return sender && isOnItsWay ? [sender] : lastStepOf(deedsUpTo(player.run(), moment))
}

/** Lights the editor's lines by the run, which must be one of the text that it holds. Returns how to stop. */
export function lightBy(player: Player, editor: Editor): () => void {
  let shown = ''
  const look = (isRevealed: boolean) => {
    const { at, moment, status, speed } = player.getState()
    const run = player.run()
    const deeds = deedsUpTo(run, moment)
    const since = at - msToMicros(run.plan.pace * speed * GLOW_SECONDS)
    const lit = status === 'playing' ? deeds.filter(({ event }) => event.at >= since) : shownDeeds(player)
    const lines = lit.map(({ line }) => line)
    const now = `${deeds.length} ${lines.join(' ')}`
    if (now === shown) return
    shown = now
    editor.light({ lines, times: timesOf(deeds) })
    // The text never moves under somebody who is writing.
    const [first] = lines
    if (isRevealed && first !== undefined && status !== 'playing' && !editor.hasFocus()) editor.reveal(first)
  }
  look(false)
  const lookAgain = () => look(true)
  const stops = [player.onFrame, player.subscribe, useUi.subscribe, useShowing.subscribe].map((listen) =>
    listen(lookAgain),
  )
  return () => {
    stops.forEach((stop) => stop())
    editor.light(dark)
  }
}

/** From a line to the next time that it is at work. */
export const showNextAt = (player: Player, line: number): void => runInterruptibly(() => showAtOnce(player, line))

function showAtOnce(player: Player, line: number): void {
  const next = nextAt(player.run(), line, player.getState().moment)
  if (!next) return useUi.getState().showToast({ text: strings.neverAt({ line }) })
  useUi.getState().select(null)
  player.seekToMoment(next)
  showSide('run')
}

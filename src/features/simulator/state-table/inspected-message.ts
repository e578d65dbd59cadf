import type { MessageId } from '#core/engine/trace.ts'
import type { Player } from '#runtime/player/player.ts'
import { findEnclosingStageTarget } from '#ui/stage/input/element-targets.ts'
import { findDroppableMessage } from '#ui/stage/input/interventions.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { isSameMessageId } from '#view-model/scene/network/packet-model.ts'

/** The pointer must stay on a message this long, so that crossing one on the way to the card changes nothing. */
const DWELL_MS = 200
/** Playback waits this long after the pointer has moved on a message or its card. */
export const HOVER_PAUSE_MS = 3000
/** Covers a long press, which selects the message. */
const PRESS_HOLD_MS = 700
/** The card closes this long after the user has left it and its message. */
const LINGER_MS = 4000

export interface InspectedMessage {
  readonly messageId: MessageId
  /** Whether the message is in the lower half of the graph, so that the card must not go there. */
  readonly isLow: boolean
}

const getMessageAt = (element: EventTarget | null): MessageId | undefined => {
  const target = findEnclosingStageTarget(element)?.target
  return target?.kind === 'message' && !useUiStore.getState().tool ? target.messageId : undefined
}

/** Reports the message that the user hovers over, focuses or selects within `stage`. Returns a cleanup function. */
export function watchInspectedMessage(
  stage: Element,
  player: Player,
  onChange: (pointed: InspectedMessage | undefined) => void,
): () => void {
  let shown: MessageId | undefined
  let hovered: MessageId | undefined
  /** The y of the press on the graph, until the next press elsewhere. */
  let pressY: number | undefined
  let dwellTimer = 0
  let lingerTimer = 0
  const isShown = (id: MessageId | undefined) => id !== undefined && shown !== undefined && isSameMessageId(id, shown)

  const close = () => {
    clearTimeout(dwellTimer)
    clearInterval(lingerTimer)
    shown = undefined
    onChange(undefined)
  }
  const isInUse = (): boolean => {
    const { selection, menu } = useUiStore.getState()
    const isSelected = selection?.kind === 'message' && isShown(selection.messageId)
    const isCurrent = menu !== null || (shown && findDroppableMessage(shown, player.world())) !== undefined
    return (
      (isSelected && isCurrent) ||
      isShown(hovered) ||
      isShown(getMessageAt(document.activeElement)) ||
      stage.querySelector('.message-card:hover, .message-card :focus-visible') !== null
    )
  }
  const show = (messageId: MessageId, y = 0) => {
    const { top, height } = stage.getBoundingClientRect()
    if (!isShown(messageId)) onChange({ messageId, isLow: y > top + height / 2 })
    shown = messageId
    let wasInUse = true
    clearInterval(lingerTimer)
    lingerTimer = window.setInterval(() => {
      if (!wasInUse && !isInUse()) close()
      wasInUse = isInUse()
    }, LINGER_MS / 2)
  }

  const controller = new AbortController()
  const on = <K extends keyof DocumentEventMap>(type: K, listener: (event: DocumentEventMap[K]) => void) =>
    document.addEventListener(type, listener, { signal: controller.signal, capture: true })
  // Not `pointerover`: a message that passes under a resting pointer must not stop playback.
  on('pointermove', ({ target, buttons, clientY }) => {
    const id = buttons === 0 ? getMessageAt(target) : undefined
    const isSame = id !== undefined && hovered !== undefined && isSameMessageId(id, hovered)
    hovered = id
    if (!isSame) clearTimeout(dwellTimer)
    if (!id || (isSame && !isShown(id))) return
    player.holdPlayback(isShown(id) ? HOVER_PAUSE_MS : DWELL_MS)
    if (isShown(id)) return
    dwellTimer = window.setTimeout(() => {
      player.holdPlayback(HOVER_PAUSE_MS)
      show(id, clientY)
    }, DWELL_MS)
  })
  on('pointerdown', ({ target, pointerType, clientY }) => {
    pressY = target instanceof Element && target.closest('.stage, .spacetime-lane') ? clientY : undefined
    if (pressY === undefined) return
    close()
    if (pointerType !== 'mouse' && getMessageAt(target)) player.holdPlayback(PRESS_HOLD_MS)
  })
  on('focusin', ({ target }) => {
    const id = getMessageAt(target)
    if (id && target instanceof Element && target.matches(':focus-visible')) show(id, target.getBoundingClientRect().y)
  })
  on('keydown', ({ key }) => key === 'Escape' && close())
  on('click', ({ target }) => target instanceof Element && target.closest('.message-card [data-close]') && close())
  const unsubscribe = useUiStore.subscribe(({ selection, menu, tool }, before) => {
    if (tool && !before.tool) close()
    else if (selection !== before.selection && selection?.kind === 'message') {
      const isClick = !menu && pressY !== undefined
      if (isClick && player.getState().status === 'playing') player.holdPlayback(HOVER_PAUSE_MS)
      show(selection.messageId, menu?.anchor.y ?? pressY)
    }
  })
  return () => {
    controller.abort()
    unsubscribe()
    close()
  }
}

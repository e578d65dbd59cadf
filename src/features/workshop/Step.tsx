import { useEffect } from 'react'
import { findClosestTarget } from '../../ui/stage/input/hit-test.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { formatList, getNodeName, formatTime } from '../../view-model/scene/display-names.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayerSelector } from '../../ui/state/usePlayer.ts'
import { shownDeeds } from './line-highlights.ts'
import { LineButton } from './LineButton.tsx'
import { nameOfMessage, type Deed } from './lines.ts'
import { useShowing } from './state.ts'
import { strings } from './strings.ts'

/** Under the stage: what the program did last, or where the message that is pointed at comes from, with the lines as buttons. */
export function Step({ isStale }: { isStale: boolean }) {
  useEffect(followPointing, [])
  // Both decide which deeds are shown.
  useShowing(({ pointed }) => pointed)
  useUi(({ selection }) => selection)
  const step = usePlayerSelector(stepOf)
  return (
    <section aria-label={strings.step()} className="page-step">
      {isStale && <strong>{strings.stale()}</strong>}
      {!isStale && <span className="text-muted">{step?.time ?? strings.noStepYet()}</span>}
      {!isStale &&
        step?.parts.map(({ text, line }) => (
          <span key={`${line} ${text}`}>
            {text} <LineButton line={line} />
          </span>
        ))}
    </section>
  )
}

/** A click on a message breaks it, here as everywhere: so it is pointing, the focus or its menu that asks for its line. */
function followPointing(): () => void {
  const listening = new AbortController()
  const point = ({ target }: Event) => {
    // On the way from the message to its line's button, the button stays.
    if (target instanceof Element && target.closest('.page-step')) return
    const thing = findClosestTarget(target)?.target
    const pointed = thing?.kind === 'message' ? thing.messageId : null
    if (pointed !== useShowing.getState().pointed) useShowing.setState({ pointed })
  }
  for (const type of ['pointerover', 'focusin']) document.addEventListener(type, point, listening)
  return () => listening.abort()
}

function stepOf(player: Player) {
  const { plan } = player.run()
  const deeds = shownDeeds(player)
  const [first] = deeds
  if (!first) return undefined
  const alike = new Map<string, Deed[]>()
  for (const deed of deeds) {
    const { line, event } = deed
    const key = `${line} ${event.kind} ${event.kind === 'send' ? event.message.type : ''}`
    alike.set(key, [...(alike.get(key) ?? []), deed])
  }
  const parts = [...alike.values()].flatMap((same) =>
    same.slice(0, 1).map(({ line }) => ({ line, text: textOf(same, plan) })),
  )
  return { time: formatTime(first.event.at, plan), parts }
}

/** Of deeds that differ at most in whom they send to. */
function textOf(same: readonly Deed[], plan: Plan): string {
  const event = same[0]?.event
  if (!event || event.kind === 'script') return ''
  const node = getNodeName(plan, event.node)
  if (event.kind === 'start') return strings.starts({ node })
  if (event.kind === 'timer') return strings.timeFor({ node, name: event.name })
  if (event.kind === 'deliver') {
    return strings.hears({ node, name: nameOfMessage(event.message), from: getNodeName(plan, event.birth.from) })
  }
  if (event.kind !== 'send') return strings.dies({ node })
  const receivers = same.flatMap((deed) => (deed.event.kind === 'send' ? getNodeName(plan, deed.event.birth.to) : []))
  const to = formatList([...new Set(receivers)])
  const { type } = event.message
  if (type === 'response') return strings.answers({ node, to })
  return type === 'redirect' ? strings.refuses({ node, to }) : strings.sends({ node, name: type, to })
}

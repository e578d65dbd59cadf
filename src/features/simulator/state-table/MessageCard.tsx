import { useEffect, useRef, useState } from 'react'
import type { UntimedIntervention } from '#runtime/player/player.ts'
import { getSpoilerHiddenNodes } from '#runtime/player/spoilers.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { toMessageRef } from '#core/engine/network/message-id.ts'
import { findDroppableMessage } from '#ui/stage/input/interventions.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import { messageIdToKey } from '#view-model/scene/network/packet-model.ts'
import { getMessageDetails } from './message-details.ts'
import { useTableDefinition } from './useTableDefinition.ts'
import { HOVER_PAUSE_MS, watchInspectedMessage, type InspectedMessage } from './inspected-message.ts'
import { messageWaitReasonLabels } from '#view-model/scene/network/packet-model.ts'
import { IfEditable } from '#ui/components/IfEditable.tsx'
import './message-card.css'

const actionLabels = { hold: 'Hold', release: 'Release' }

const statusLabels = {
  inFlight: 'in flight',
  onCutLink: 'in flight on a cut link',
  held: 'held',
  waiting: 'arrived but not handled yet',
  delivered: 'delivered',
  sent: 'sent',
  blocked: 'lost on a cut link',
  lost: 'lost',
  dropped: 'dropped',
  refused: 'lost because the receiver had crashed',
}

/** Shows the fields of the message that the user points at, with buttons to hold or drop it. */
export function MessageCard() {
  const player = usePlayer()
  const [pointed, setPointed] = useState<InspectedMessage>()
  useEffect(() => {
    const stage = document.querySelector('.page-stage')
    return stage ? watchInspectedMessage(stage, player, setPointed) : undefined
  }, [player])
  return pointed && <OpenCard key={messageIdToKey(pointed.messageId)} {...pointed} />
}

function OpenCard({ messageId, isLow }: InspectedMessage) {
  const player = usePlayer()
  const loaded = useTableDefinition()
  const hasActed = useRef(false)
  const details = usePlayerSelector(() => {
    const spoilers = getSpoilerHiddenNodes(player).nodes
    return getMessageDetails(player.run().timeline, player.getState().moment, messageId, loaded?.definition, spoilers)
  })
  if (!loaded || !details) return null
  const { name, from, to, status, fields } = details
  const apply = (kind: 'hold' | 'release' | 'drop') => () => {
    hasActed.current = true
    // The card is updated only a few times per second, so the message may have arrived.
    if (!findDroppableMessage(messageId, player.world())) return
    applyUserInterventions(player, { do: kind, ...toMessageRef(messageId) } satisfies UntimedIntervention)
  }
  const toggle =
    status === 'held' || status === 'earlierMessage' || status === 'scheduler'
      ? 'release'
      : status === 'inFlight'
        ? 'hold'
        : undefined
  const statusLabel =
    status === 'link' || status === 'earlierMessage' || status === 'scheduler'
      ? messageWaitReasonLabels[status]
      : statusLabels[status]
  return (
    <section
      aria-label="Message"
      className="message-card"
      data-low={isLow || undefined}
      onPointerMove={() => status === 'inFlight' && !hasActed.current && player.holdPlayback(HOVER_PAUSE_MS)}
      onPointerLeave={() => player.holdPlayback(0)}
    >
      <header>
        <p>
          <strong translate="no">{name}</strong>
          <span>{`${from} to ${to}, ${statusLabel}`}</span>
        </p>
        <IfEditable>
          {toggle && (
            <Button onClick={apply(toggle)}>{status === 'scheduler' ? 'Deliver' : actionLabels[toggle]}</Button>
          )}
          {(toggle || status === 'onCutLink' || status === 'link') && (
            <Button variant="outline" onClick={apply('drop')}>
              Drop
            </Button>
          )}
        </IfEditable>{' '}
        <Button variant="bare" data-close aria-label="Close the message">
          <Icon name="close" size={18} />
        </Button>
      </header>
      <dl translate="no">
        {fields.map(([field, value]) => (
          <div key={field}>
            <dt>{field}</dt> <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

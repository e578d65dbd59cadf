import { microsToMs } from '../../../core/engine/protocol.ts'
import type { InFlightMessage } from '../../../core/engine/world.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { buildMessageDrop } from '../../../ui/stage/input/intervention-builders.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { formatMessageLabel } from '../../../view-model/scene/protocol-view-cache.ts'
import { intervene } from '../../../ui/state/intervene.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { strings } from './strings.ts'

const MOST = 40

/** Every message on its way, counted by kind, to be acted upon without aiming at it. */
export function InFlightMessages() {
  const { kinds, more } = usePlayerSelector(flightsAt)
  if (kinds.length === 0) return <p className="text-14 text-muted">{strings.nothingFlies()}</p>
  return (
    <>
      <ul>
        {kinds.map(({ pill, flights }) => (
          <li key={pill} className="border-b border-line py-1">
            <p className="flex justify-between gap-3 font-semibold">
              {pill}
              {flights.length > 1 && <span className="text-muted">× {flights.length}</span>}
            </p>
            <ul>
              {flights.map((flight) => (
                <OneFlight key={Object.values(flight.birth).join('/')} {...flight} />
              ))}
            </ul>
          </li>
        ))}
      </ul>
      {more > 0 && <p className="mt-2 text-14 text-muted">{strings.andMore({ count: more })}</p>}
    </>
  )
}

type Shown = ReturnType<typeof viewOf>

function OneFlight({ birth, when, pill }: Shown) {
  const player = usePlayer()
  const openMenu = useUi((ui) => ui.openMenu)
  const { plan } = player.run()
  const way = `${getNodeName(plan, birth.from)} → ${getNodeName(plan, birth.to)}`
  const message = `${pill}, ${way}`
  return (
    <li className="flex items-center text-14">
      <span className="min-w-0 flex-1">
        {way} <span className="text-muted">{when}</span>
      </span>
      <Button aria-label={strings.dropMessage({ message })} onClick={() => intervene(player, buildMessageDrop(birth))}>
        {strings.drop()}
      </Button>
      <Button
        aria-label={strings.moreFor({ message })}
        aria-haspopup="menu"
        onClick={(event) => {
          const { left, bottom } = event.currentTarget.getBoundingClientRect()
          openMenu({ kind: 'message', messageId: birth }, { x: left, y: bottom })
        }}
      >
        <Icon name="more" />
      </Button>
    </li>
  )
}

function flightsAt(player: Player) {
  const { at } = player.getState()
  const { plan } = player.run()
  const { inFlight: flights } = player.world()
  const kinds = new Map<string, Shown[]>()
  for (const flight of flights.slice(0, MOST)) {
    const pill = formatMessageLabel(plan.protocol, flight.message, (id) => getNodeName(plan, id))
    kinds.set(pill, [...(kinds.get(pill) ?? []), viewOf(flight, at, pill)])
  }
  return {
    kinds: [...kinds].map(([pill, of]) => ({ pill, flights: of })),
    more: Math.max(0, flights.length - MOST),
  }
}

function viewOf(flight: InFlightMessage, at: number, pill: string) {
  return { birth: flight.messageId, pill, when: whenText(flight, at) }
}

function whenText({ heldAt, isBlocked, arrivesAt }: InFlightMessage, at: number): string {
  if (isBlocked) return strings.blocked()
  if (heldAt !== undefined) return strings.held()
  const left = Math.max(0, microsToMs(arrivesAt - at))
  return strings.dueIn({ ms: left.toFixed(left < 10 ? 1 : 0) })
}

import { useRef } from 'react'
import { getSpoilerHiddenNodes } from '../../../runtime/player/spoilers.ts'
import { getMovableFaults } from '../../../view-model/drag/faults.ts'
import { usePlayerSelector, usePlayer, usePreviewState } from '../../state/usePlayer.ts'
import { getFurthestPlayedMoment } from '../furthest-moment.ts'
import { useElementSize } from '../pane/useAxisZoom.ts'
import { FaultHandles } from './FaultHandles.tsx'

/** With more faults than this, only the latest have a handle. */
const MAX_HANDLES = 12

/** The handles on the time slider, for the faults and repairs that have been played. */
export function SliderHandles() {
  const player = usePlayer()
  usePreviewState()
  const surface = useRef<HTMLDivElement>(null)
  const { width, height } = useElementSize(surface)

  const getFaults = () => {
    const { at } = getFurthestPlayedMoment(player)
    const hidden = getSpoilerHiddenNodes(player, at)
    return getMovableFaults(player.run().timeline, at, false).filter(
      ({ node = '', place }) => place.at < hidden.since || !hidden.nodes.has(node),
    )
  }
  // Playback passes faults, and extends a sandbox.
  const { endsAt } = usePlayerSelector(() => ({ count: getFaults().length, endsAt: player.run().plan.endsAt }))

  const scale = width / endsAt
  const handles = getFaults()
    .slice(-MAX_HANDLES)
    .map((fault) => ({ fault, x: fault.place.at * scale, y: height / 2 }))
  const coords = { scale, left: 0, right: width, height, repeatLabelX: 0, lanes: [], laneSpacing: 0, firstLaneY: 0 }
  return (
    <div ref={surface} className="slider-handles">
      {width > 0 && <FaultHandles {...{ handles, surface, coords }} onTap={({ place }) => player.seek(place.at)} />}
    </div>
  )
}

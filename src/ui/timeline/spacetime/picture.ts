import type { Micros } from '../../../core/engine/protocol.ts'
import type { DiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import type { CausalCone } from '../../../view-model/scene/spacetime/causal-cone.ts'
import type { DiagramCoordinates } from '../../../view-model/scene/spacetime/coordinates.ts'
import type { WriteRisks } from '../../../view-model/scene/node-storage.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { AtRiskWritesCache } from '../../state/at-risk-writes.ts'
import { frontierOf } from '../frontier.ts'
import type { Palette } from './palette.ts'

/** All that a drawing of a run depends on. */
export interface Picture {
  readonly chronicle: DiagramModel
  /** Nothing later is drawn. */
  readonly now: Micros
  readonly sheet: DiagramCoordinates
  /** What lies to the left of it, in pixels, is on the canvas already. */
  readonly fresh: number
  readonly palette: Palette
  /** So much is in view that only what stands out has a sign of its own. */
  readonly isFar: boolean
  /** Of letters, in pixels; signs are as large in proportion. */
  readonly px: number
  /** What is selected, with its past and its future; the rest fades. */
  readonly cone: CausalCone | undefined
  /** Acknowledged writes that may be lost, or are. */
  readonly endangered: WriteRisks
}

/** Messages for each pixel of time. */
const MOST_DETAILED = 1.2

/** Of a player's run, as far as it was shown. */
export function pictureOf(
  player: Player,
  dangers: AtRiskWritesCache,
  seen: Pick<Picture, 'chronicle' | 'sheet' | 'palette' | 'px' | 'cone'>,
): Picture {
  const { left, right, scale } = seen.sheet
  const inView = seen.chronicle.arrows.between(left / scale, right / scale)
  return {
    ...seen,
    now: frontierOf(player).at,
    fresh: left,
    isFar: inView.length > (right - left) * MOST_DETAILED,
    endangered: dangers.get(),
  }
}

/** How large signs are: letters of 13 pixels have signs of their own size; where lanes are close, signs are smaller. */
export const unitOf = ({ px, sheet }: Picture): number => Math.min(px / 13, sheet.laneSpacing / 26)

/** What fades because something else is selected. */
export const FADED = 0.16

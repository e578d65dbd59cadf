import type { NodeId } from '../../../../core/engine/protocol.ts'
import type { World } from '../../../../core/engine/world.ts'
import { isRegionIsolated, buildRegionToggle } from '../intervention-builders.ts'
import type { MenuAction } from './menu-action.ts'
import { strings } from './strings.ts'

export const getRegionActions = (region: readonly NodeId[], world: World): readonly MenuAction[] => [
  {
    id: 'region',
    label: isRegionIsolated(region, world) ? strings.reconnectRegion() : strings.cutOffRegion(),
    intervention: buildRegionToggle(region, world),
  },
]

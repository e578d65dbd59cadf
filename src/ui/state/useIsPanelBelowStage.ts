import { useMediaQuery } from '../hooks/useMediaQuery.ts'
import { useSandboxSlug } from './usePlayer.ts'

/** Whether the side panel is always open below the graph: in a sandbox, on an upright phone or tablet. */
export function useIsPanelBelowStage(): boolean {
  const isUpright = useMediaQuery('(max-width: 999px) and (min-height: 660px)')
  return useSandboxSlug() !== undefined && isUpright
}

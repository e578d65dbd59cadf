import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY } from '#ui/state/actions/inspector.ts'
import { ReadOnlyNotice } from '#features/algorithms/recordings/ReadOnlyNotice.tsx'
import { PanelButton } from '../parts/Toolbar.tsx'
import type { RunPage } from '../run-page.ts'
import { scenarioPage } from './scenario.tsx'

/** A recording of real programs. It cannot be changed, and it has no server state. */
export const recordingPage: RunPage = {
  ...scenarioPage,
  controls: <Notice />,
  table: 'nowhere',
}

function Notice() {
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  return <ReadOnlyNotice trailing={!isWide && <PanelButton />} />
}

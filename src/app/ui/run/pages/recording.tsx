import { ReadOnlyNotice } from '#visualizer/panels/ui/recording/ReadOnlyNotice.tsx'
import { PanelButton } from '../parts/Toolbar.tsx'
import type { RunPage } from '../run-page.ts'
import { scenarioPage } from './scenario.tsx'

/** A recording of real programs. It cannot be changed, and it has no server state. */
export const recordingPage: RunPage = {
  ...scenarioPage,
  controls: <ReadOnlyNotice trailing={<PanelButton />} />,
  table: 'nowhere',
}

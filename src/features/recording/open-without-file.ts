import { navigate } from '../../ui/state/navigation.ts'
import { openDefaultScenario, type Workspace } from '../../ui/state/workspace.ts'
import { strings } from './strings.ts'

/** Opens the default scenario with a notice, for the URL of a recording that came from a file. */
export const openInPlaceOfRecordingFile = async (): Promise<Workspace> => ({
  ...(await openDefaultScenario()),
  notice: {
    text: strings.missingFile(),
    actions: [{ label: strings.open(), onClick: () => navigate('/recordings/') }],
  },
})

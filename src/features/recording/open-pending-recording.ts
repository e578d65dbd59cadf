import { navigate } from '../../ui/state/navigation.ts'
import { openDefaultScenario, type Workspace } from '../../ui/state/workspace.ts'
import { openWorkspaceOrScenarioText } from '../saved-work/restore-workspace.ts'
import { pendingRecordingStorage } from './pass-recording-between-pages.ts'

/** Opens the recording that an essay has handed over, or else the default scenario with a notice. */
export async function openPendingRecording(): Promise<Workspace> {
  const [, name, text] = /^([^/]*)\/(.*)$/s.exec(pendingRecordingStorage.read() ?? '') ?? []
  pendingRecordingStorage.write(undefined)
  if (name !== undefined && text !== undefined) return openWorkspaceOrScenarioText(text, name)
  const actions = [{ label: 'Open a recording', onClick: () => navigate('/recordings/') }]
  return {
    ...(await openDefaultScenario()),
    notice: { text: 'The page does not have the file of this recording. Open the file again.', actions },
  }
}

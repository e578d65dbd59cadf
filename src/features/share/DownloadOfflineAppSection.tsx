import { Button } from '../../ui/components/Button.tsx'
import { TitledSection } from '../../ui/components/TitledSection.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { strings as shareStrings } from './strings.ts'
import { downloadStandalonePage, standalonePageUrl } from '../saved-work/offline/download-standalone-page.ts'
import { strings } from '../saved-work/offline/strings.ts'

export function DownloadOfflineAppSection() {
  if (standalonePageUrl === undefined) return null
  const save = async () => {
    if (!(await downloadStandalonePage('', ''))) useUiStore.getState().showToast({ text: shareStrings.pageNotSaved() })
  }
  return (
    <TitledSection title={strings.downloadOffline()}>
      <p className="mb-2 text-14">{strings.downloadOfflineHint()}</p>
      <Button variant="outline" onClick={() => void save()}>
        {strings.saveFile()}
      </Button>
    </TitledSection>
  )
}

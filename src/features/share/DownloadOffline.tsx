import { Button } from '../../ui/components/Button.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { strings as shareStrings } from './strings.ts'
import { downloadStandalonePage, standalonePageUrl } from '../saved-work/offline/download-page.ts'
import { strings } from '../saved-work/offline/strings.ts'

export function DownloadOffline() {
  if (standalonePageUrl === undefined) return null
  const save = async () => {
    if (!(await downloadStandalonePage('', ''))) useUi.getState().showToast({ text: shareStrings.pageNotSaved() })
  }
  return (
    <Section title={strings.downloadOffline()}>
      <p className="mb-2 text-14">{strings.downloadOfflineHint()}</p>
      <Button variant="outline" onClick={() => void save()}>
        {strings.saveFile()}
      </Button>
    </Section>
  )
}

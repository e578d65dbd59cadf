import { Button } from '../../ui/components/Button.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { strings as shareSays } from './strings.ts'
import { savePageAt, wholePage } from '../saved-work/offline/savePageAt.ts'
import { strings } from '../saved-work/offline/strings.ts'

export function DownloadOffline() {
  if (wholePage === undefined) return null
  const save = async () => {
    if (!(await savePageAt('', ''))) useUi.getState().showToast({ text: shareSays.pageNotSaved() })
  }
  return (
    <Section title={strings.takeAlong()}>
      <p className="mb-2 text-14">{strings.takeAlongWhy()}</p>
      <Button variant="outline" onClick={() => void save()}>
        {strings.saveFile()}
      </Button>
    </Section>
  )
}

import { create } from 'zustand'
import { cacheWholeSite, supportsServiceWorker } from '../../ui/browser/service-worker.ts'
import { TitledSection } from '../../ui/components/TitledSection.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { strings as shareStrings } from './strings.ts'
import { downloadStandalonePage, singleFileBuildUrl } from '../saved-work/offline/download-standalone-page.ts'
import { strings } from '../saved-work/offline/strings.ts'

async function saveFile(): Promise<void> {
  if (!(await downloadStandalonePage('', ''))) useUiStore.getState().showToast({ text: shareStrings.pageNotSaved() })
}

/** The status of the download, which continues while its panel is closed. */
const useStatus = create(() => '')

async function makeAvailableOffline(): Promise<void> {
  const report = (progress: number) =>
    useStatus.setState(strings.downloading({ percent: 5 * Math.floor(20 * progress) }))
  report(0)
  useStatus.setState(
    await cacheWholeSite(report).then(
      () => strings.downloaded(),
      () => strings.downloadFailed(),
    ),
  )
}

export function OfflineButtons() {
  const status = useStatus()
  return (
    <>
      {(import.meta.env.SSR || supportsServiceWorker()) && (
        <button type="button" className="site-chip" onClick={() => void makeAvailableOffline()}>
          {strings.makeAvailableOffline()}
        </button>
      )}
      <button type="button" className="site-chip" onClick={() => void saveFile()}>
        {strings.saveFile()}
      </button>
      <output className="basis-full text-14 empty:absolute">{status}</output>
    </>
  )
}

export function DownloadOfflineAppSection() {
  if (singleFileBuildUrl === undefined) return null
  return (
    <TitledSection title={strings.downloadOffline()}>
      <p className="mb-2 text-14">{strings.downloadOfflineHint()}</p>
      <div className="flex flex-wrap gap-2">
        <OfflineButtons />
      </div>
    </TitledSection>
  )
}

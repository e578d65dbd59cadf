import { useMemo } from 'react'
import { formatTime } from '../../view-model/scene/format-names-and-times.ts'
import { translate } from '../../lib/i18n.ts'
import { EmbedSection } from './embed/EmbedSection.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { lazyComponent } from '../../ui/components/lazy-component.tsx'
import { SingleFieldForm } from '../../ui/components/SingleFieldForm.tsx'
import { SideDrawer } from '../../ui/components/SideDrawer.tsx'
import { TitledSection } from '../../ui/components/TitledSection.tsx'
import { DownloadOfflineAppSection } from './DownloadOfflineAppSection.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { useWorkspaceOpener, usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import { isLectureWorkspace, useLecturePosition } from '../../ui/state/lecture-position.ts'
import { ShareLinkBox } from './ShareLinkBox.tsx'
import { HistoryExportSection } from './HistoryExportSection.tsx'
import { downloadScenario } from './download-scenario.ts'
import { useShareLink, tryCreateAudienceLink } from './useShareLink.ts'
import { strings } from './strings.ts'
import type { Lecture } from '../../runtime/lecture/lecture-schema.ts'
import { openQrDialog } from './qr-dialog-store.ts'
import { getRunChecksumIfCheap } from './workspace-link.ts'
import { IfEditable } from '../../ui/components/IfEditable.tsx'

const MediaExportForm = lazyComponent(() => import('./media/MediaExportForm.tsx'), 'MediaExportForm')

export function SharePanel() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const workspace = useWorkspace()
  const lecture = useLecturePosition((position) => position.lecture)
  const { at } = usePlayerState()
  const { plan, timeline } = workspace.player.run()
  const result = useShareLink(workspace)
  const isFileOnly = plan.scenario.recording !== undefined && result !== null && 'problem' in result

  return (
    <SideDrawer title={strings.share()} onClose={() => openDrawer(null)}>
      {lecture && isLectureWorkspace(workspace) && <LectureLink lecture={lecture} />}
      <TitledSection title={strings.pausedAt({ time: formatTime(at, plan) })}>
        {result && 'link' in result && <ShareLinkBox link={result.link} title={translate(plan.scenario.title)} />}
        {result && 'problem' in result && <p className="text-14">{result.problem}</p>}
        <p className="mt-4 text-14">
          {isFileOnly ? strings.fileChecksumHint() : strings.checksumHint()}{' '}
          <output aria-label={strings.checksum()} className="font-mono text-20 font-bold">
            {getRunChecksumIfCheap(timeline)}
          </output>
        </p>
        <div className="mt-4 flex flex-col items-start gap-2">
          {!isFileOnly && (
            <Button variant="outline" onClick={() => openQrDialog(null)}>
              {strings.showQrCode()}
            </Button>
          )}
          <Button variant="link" className="text-14" onClick={() => downloadScenario(workspace)}>
            {plan.scenario.recording ? strings.saveRecording() : strings.saveRun()}
          </Button>
        </div>
      </TitledSection>
      {result && 'link' in result && <EmbedSection link={result.link} />}
      <IfEditable>
        <TitledSection title={strings.allRuns()}>
          <p className="mb-2 text-14 text-muted">{strings.allRunsHint()}</p>
          <Button variant="outline" onClick={() => openDrawer('saved')}>
            {strings.openSaved()}
          </Button>
        </TitledSection>
      </IfEditable>{' '}
      <MediaExportForm />
      <HistoryExportSection />
      <OpenLink />
      <DownloadOfflineAppSection />
    </SideDrawer>
  )
}

function OpenLink() {
  const opener = useWorkspaceOpener()
  return (
    <TitledSection title={strings.openLink()}>
      <SingleFieldForm
        label={strings.linkToOpen()}
        submitLabel={strings.open()}
        urlPlaceholder={strings.linkExample()}
        onSubmit={(link) => void opener.link(link)}
      />
    </TitledSection>
  )
}

function LectureLink({ lecture }: { lecture: Lecture }) {
  const result = useMemo(() => tryCreateAudienceLink(lecture), [lecture])
  return (
    <TitledSection title={strings.wholeLecture()}>
      {'link' in result ? (
        <ShareLinkBox link={result.link} title={translate(lecture.title) || strings.lecture()} />
      ) : (
        <p className="text-14">{result.problem}</p>
      )}
      <Button variant="outline" className="mt-4" onClick={() => openQrDialog(lecture)}>
        {strings.showQrCode()}
      </Button>
    </TitledSection>
  )
}

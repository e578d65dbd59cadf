import { useEffect, useMemo } from 'react'
import { formatTime } from '#view-model/scene/text/format.ts'
import { EmbedSection } from '#features/share/embed/EmbedSection.tsx'
import { Button } from '#ui/components/Button.tsx'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { SingleFieldForm } from '#ui/components/SingleFieldForm.tsx'
import { SideDrawer } from '#ui/components/SideDrawer.tsx'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import { OfflineSection } from './OfflineSection.tsx'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '#ui/state/usePlayer.ts'
import { useWorkspaceOpener } from '#ui/state/workspace-context.ts'
import { isLectureWorkspace, useLecturePosition } from '#ui/state/lecture-position.ts'
import { QrCodeButton, ShareLinkBox } from '#features/share/link/ShareLinkBox.tsx'
import { describeOpenDraft } from '#features/teach/pause-points/store.ts'
import { HistoryExportSection } from './HistoryExportSection.tsx'
import { downloadScenario } from './scenario-download.ts'
import { OMITTED_IMAGES_NOTE } from '#features/share/link/link-warnings.ts'
import { useShareLink, tryCreateAudienceLink } from '#features/share/link/useShareLink.ts'
import type { Lecture } from '#runtime/lecture/schema.ts'
import { openQrDialog } from '#features/share/link/qr-dialog-store.ts'
import { getRunChecksumIfCheap } from '#features/share/link/workspace-link.ts'
import { IfEditable } from '#ui/components/IfEditable.tsx'
import { prepareDemo } from '#features/teach/pause-points/demo.ts'
import { getUserPausePoints } from '#runtime/player/pause-points.ts'
import { getRunTitle } from '#view-model/narration/run-title.ts'

const ExportForm = lazyComponent(() => import('#features/share/image/ExportForm.tsx'), 'ExportForm')

export function SharePanel() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const workspace = useWorkspace()
  const lecture = useLecturePosition((position) => position.lecture)
  const { at, status } = usePlayerState()
  useEffect(() => workspace.player.pause(), [workspace])
  const { plan, timeline } = workspace.player.run()
  const result = useShareLink(workspace)
  const isFileOnly = plan.scenario.recording !== undefined && result !== null && 'problem' in result

  return (
    <SideDrawer title="Share" onClose={() => openDrawer(null)}>
      <IfEditable>{!lecture && <DemoSection />}</IfEditable>
      {lecture && isLectureWorkspace(workspace) && <LectureLink lecture={lecture} />}
      <TitledSection title={status === 'playing' ? 'This run' : `This run, paused at ${formatTime(at, plan)}`}>
        {status === 'playing' && <p className="mb-2 text-14">Pause the run to share the moment on screen.</p>}
        {result && 'link' in result && <ShareLinkBox link={result.link} title={getRunTitle(plan)} />}
        {result && 'problem' in result && <p className="text-14">{result.problem}</p>}
        <p className="mt-4 text-14">
          {isFileOnly
            ? 'Everyone who opens the file sees the same run and the same checksum:'
            : 'Everyone who opens the link sees the same run and the same checksum:'}{' '}
          <output translate="no" aria-label="Run checksum" className="font-mono text-20 font-bold">
            {getRunChecksumIfCheap(timeline)}
          </output>
        </p>
        <div className="mt-4 flex flex-col items-start gap-2">
          {!isFileOnly && <QrCodeButton onClick={() => openQrDialog(null)} />}
          <Button variant="link" className="text-14" onClick={() => downloadScenario(workspace)}>
            {plan.scenario.recording ? 'Download the recording' : 'Download this run for the command-line tool'}
          </Button>
        </div>
      </TitledSection>
      {result && 'link' in result && <EmbedSection link={result.link} />}
      <IfEditable>
        <TitledSection title="All runs">
          <p className="mb-2 text-14 text-muted">
            The link contains only the runs on screen, and the file only the current run. To keep all runs and their
            names, save your work in this browser or as a file.
          </p>
          <Button variant="outline" onClick={() => openDrawer('saved')}>
            Saved work…
          </Button>
        </TitledSection>
      </IfEditable>{' '}
      <ExportForm />
      <HistoryExportSection />
      <OpenLink />
      <OfflineSection />
    </SideDrawer>
  )
}

function DemoSection() {
  const { player } = useWorkspace()
  const isDemo = getUserPausePoints(player.run().plan).length > 0
  const warning = describeOpenDraft(player)
  return (
    <TitledSection title="Demo for a class">
      {warning && <p className="mb-2 text-14 font-semibold">{warning}</p>}
      {isDemo && <p className="mb-2 text-14">The link below opens at this moment, and skips any earlier question.</p>}
      <Button variant="outline" onClick={() => prepareDemo(player)}>
        {isDemo ? 'Edit, or share from the start' : 'Add a title and a question'}
      </Button>
    </TitledSection>
  )
}

function OpenLink() {
  const opener = useWorkspaceOpener()
  return (
    <TitledSection title="Open a link">
      <SingleFieldForm
        label="Link to open"
        submitLabel="Open"
        urlPlaceholder="https://…#A…"
        onSubmit={(link) => void opener.link(link)}
      />
    </TitledSection>
  )
}

function LectureLink({ lecture }: { lecture: Lecture }) {
  const result = useMemo(() => tryCreateAudienceLink(lecture), [lecture])
  return (
    <TitledSection title="Whole lecture, for the audience">
      {'link' in result ? (
        <ShareLinkBox link={result.link} title={lecture.title || 'Untitled lecture'} />
      ) : (
        <p className="text-14">{result.problem}</p>
      )}
      {result.lacksImages && <p className="mt-2 text-14">{OMITTED_IMAGES_NOTE}</p>}
      <QrCodeButton className="mt-4" onClick={() => openQrDialog(lecture)} />
    </TitledSection>
  )
}

import { useMemo } from 'react'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { translate } from '../../lib/i18n.ts'
import { EmbedSection } from './embed/EmbedSection.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { lazyComponent } from '../../ui/components/lazy-component.tsx'
import { InlineForm } from '../../ui/components/InlineForm.tsx'
import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { DownloadOffline } from './DownloadOffline.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import { isLecturePart, useLecturePosition } from '../../ui/state/lecture-position.ts'
import { LinkBox } from './LinkBox.tsx'
import { HistoryExport } from './HistoryExport.tsx'
import { downloadScenario } from './download-scenario.ts'
import { useLink, getAudienceLinkResult } from './useLink.ts'
import { strings } from './strings.ts'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { openQrDialog } from './qr-state.ts'
import { peekChecksum } from './workspace-link.ts'

const MediaExport = lazyComponent(() => import('./media/MediaExport.tsx'), 'MediaExport')

export function SharePanel() {
  const openDrawer = useUi((ui) => ui.openDrawer)
  const workspace = useWorkspace()
  const lecture = useLecturePosition((position) => position.lecture)
  const { at } = usePlayerState()
  const { plan, timeline } = workspace.player.run()
  const result = useLink(workspace)

  return (
    <DrawerPanel title={strings.share()} onClose={() => openDrawer(null)}>
      {lecture && isLecturePart(workspace) && <LectureLink lecture={lecture} />}
      <Section title={strings.pausedAt({ time: formatTime(at, plan) })}>
        {result && 'link' in result && <LinkBox link={result.link} title={translate(plan.scenario.title)} />}
        {result && 'problem' in result && <p className="text-14">{result.problem}</p>}
        <p className="mt-4 text-14">
          {strings.checksumHint()}{' '}
          <output aria-label={strings.checksum()} className="font-mono text-20 font-bold">
            {peekChecksum(timeline)}
          </output>
        </p>
        <div className="mt-4 flex flex-col items-start gap-2">
          <Button variant="outline" onClick={() => openQrDialog(null)}>
            {strings.showQrCode()}
          </Button>
          <Button variant="link" className="text-14" onClick={() => downloadScenario(workspace)}>
            {strings.saveRun()}
          </Button>
        </div>
      </Section>
      {result && 'link' in result && <EmbedSection link={result.link} />}
      <Section title={strings.allRuns()}>
        <p className="mb-2 text-14 text-muted">{strings.allRunsHint()}</p>
        <Button variant="outline" onClick={() => openDrawer('saved')}>
          {strings.openSaved()}
        </Button>
      </Section>
      <MediaExport />
      <HistoryExport />
      <OpenLink />
      <DownloadOffline />
    </DrawerPanel>
  )
}

function OpenLink() {
  const opener = useOpener()
  return (
    <Section title={strings.openLink()}>
      <InlineForm
        label={strings.linkToOpen()}
        submitLabel={strings.open()}
        urlPlaceholder={strings.linkExample()}
        onSubmit={(link) => void opener.link(link)}
      />
    </Section>
  )
}

function LectureLink({ lecture }: { lecture: Lecture }) {
  const result = useMemo(() => getAudienceLinkResult(lecture), [lecture])
  return (
    <Section title={strings.wholeLecture()}>
      {'link' in result ? (
        <LinkBox link={result.link} title={translate(lecture.title) || strings.lecture()} />
      ) : (
        <p className="text-14">{result.problem}</p>
      )}
      <Button variant="outline" className="mt-4" onClick={() => openQrDialog(lecture)}>
        {strings.showQrCode()}
      </Button>
    </Section>
  )
}

import { useMemo } from 'react'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { translate } from '../../lib/i18n.ts'
import { EmbedThis } from './embed/EmbedThis.tsx'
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
import { SaveHistory } from './SaveHistory.tsx'
import { saveScenario } from './saveScenario.ts'
import { useLink, linkForAudience } from './useLink.ts'
import { strings } from './strings.ts'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { showCode } from './qr-state.ts'
import { peekChecksum } from './linkTo.ts'

const Pictures = lazyComponent(() => import('./media/Pictures.tsx'), 'Pictures')

/** The present moment as a link, or as a file, and the way back in. */
export function Share() {
  const close = useUi((ui) => ui.openDrawer)
  const work = useWorkspace()
  const lecture = useLecturePosition((going) => going.lecture)
  const { at } = usePlayerState()
  const { plan, timeline } = work.player.run()
  const made = useLink(work)

  return (
    <DrawerPanel title={strings.share()} onClose={() => close(null)}>
      {lecture && isLecturePart(work) && <WholeLecture lecture={lecture} />}
      <Section title={strings.pausedAt({ time: formatTime(at, plan) })}>
        {made && 'link' in made && <LinkBox link={made.link} title={translate(plan.scenario.title)} />}
        {made && 'problem' in made && <p className="text-14">{made.problem}</p>}
        <p className="mt-4 text-14">
          {strings.sameCharacters()}{' '}
          <output aria-label={strings.checksum()} className="font-mono text-20 font-bold">
            {peekChecksum(timeline)}
          </output>
        </p>
        <div className="mt-4 flex flex-col items-start gap-2">
          <Button variant="outline" onClick={() => showCode(null)}>
            {strings.showCode()}
          </Button>
          <Button variant="link" className="text-14" onClick={() => saveScenario(work)}>
            {strings.saveRun()}
          </Button>
        </div>
      </Section>
      {made && 'link' in made && <EmbedThis link={made.link} />}
      <Section title={strings.allRuns()}>
        <p className="mb-2 text-14 text-muted">{strings.whatIsSaved()}</p>
        <Button variant="outline" onClick={() => close('saved')}>
          {strings.openSaved()}
        </Button>
      </Section>
      <Pictures />
      <SaveHistory />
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

/** The lecture that the run is a part of, for those who hear it. */
function WholeLecture({ lecture }: { lecture: Lecture }) {
  const made = useMemo(() => linkForAudience(lecture), [lecture])
  return (
    <Section title={strings.wholeLecture()}>
      {'link' in made ? (
        <LinkBox link={made.link} title={translate(lecture.title) || strings.lecture()} />
      ) : (
        <p className="text-14">{made.problem}</p>
      )}
      <Button variant="outline" className="mt-4" onClick={() => showCode(lecture)}>
        {strings.showCode()}
      </Button>
    </Section>
  )
}

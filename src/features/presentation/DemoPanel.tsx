import { translate } from '../../lib/i18n.ts'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { usePlayer, usePlayerState, usePlayerSelector, useWorkspace } from '../../ui/state/usePlayer.ts'
import { addStopHere, applyAnnotationsOrToast } from '../stop-editor/store.ts'
import { StopList } from '../stop-editor/StopList.tsx'
import { strings } from '../stop-editor/strings.ts'
import { useMemo } from 'react'
import { TextField } from '../../ui/components/form-fields.tsx'
import { MAX_QR_URL_BYTES, utf8ByteLength } from '../qr-code/encode.ts'
import { LinkBox } from '../share/LinkBox.tsx'
import { downloadScenario } from '../share/download-scenario.ts'
import { toShareUrl } from '../share/share-url.ts'
import { useLink } from '../share/useLink.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { createRewoundWorkspace } from '../../ui/state/workspace-helpers.ts'
import { openSpeakerWindow } from './shortcuts.ts'

/** Lets a lecturer edit a demo's title and stops, then share or present it. */
export function DemoPanel() {
  const player = usePlayer()
  usePlayerState()
  const rename = (title: string) =>
    title !== '' && applyAnnotationsOrToast(player, { title }, strings.renamed({ title }))
  return (
    <>
      <div className="mb-6">
        <TextField label={strings.title()} value={translate(player.run().plan.scenario.title)} onChange={rename} />
      </div>
      <Section title={strings.stops()}>
        <p className="mb-3 text-14">{strings.about()}</p>
        <div className="mb-3 flex flex-wrap items-center gap-x-3">
          <Button variant="filled" onClick={() => addStopHere(player)}>
            {strings.addHere()}
          </Button>
          <CurrentTime />
        </div>
        <StopList />
      </Section>
      <ShareDemo />
    </>
  )
}

function CurrentTime() {
  const time = usePlayerSelector((player) => formatTime(player.getState().at, player.run().plan))
  return <span className="text-14 text-muted tabular-nums">{strings.at({ time })}</span>
}

function ShareDemo() {
  const workspace = useWorkspace()
  const { player } = workspace
  const run = player.run()
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- the rewound workspace also depends on the run
  const rewound = useMemo(() => createRewoundWorkspace(workspace), [workspace, run])
  const result = useLink(rewound)
  const bytes = result && 'link' in result ? utf8ByteLength(toShareUrl(result.link)) : 0
  const tooLong = run.plan.scenario.stops?.length ? strings.tooLongWithStops : strings.tooLongForCode
  return (
    <Section title={strings.exportTitle()}>
      <p className="mb-2 text-14 text-muted">{strings.opensAtBeginning()}</p>
      {result && 'link' in result && <LinkBox link={result.link} title={translate(run.plan.scenario.title)} />}
      {result && 'problem' in result && <p className="text-14">{result.problem}</p>}
      {bytes > MAX_QR_URL_BYTES && <p className="mt-2 text-14">{tooLong({ bytes, most: MAX_QR_URL_BYTES })}</p>}
      <div className="mt-3 flex flex-col items-start gap-2">
        <Button
          variant="outline"
          onClick={() => {
            player.seekToStart()
            useUi.getState().openDrawer('qr')
          }}
        >
          {strings.showCode()}
        </Button>
        <Button variant="outline" onClick={() => downloadScenario(workspace)}>
          {strings.saveFile()}
        </Button>
        <Button variant="filled" className="mt-2" onClick={() => startDemo(workspace)}>
          {strings.present()}
        </Button>
        <p className="text-14 text-muted">{strings.presentHint()}</p>
      </div>
    </Section>
  )
}

/** Presents the demo from the start, discarding the answers given during rehearsal. */
function startDemo({ player }: Workspace): void {
  player.seekToStart()
  player.setSession({ ...player.session(), answers: new Map(), stop: null, isPreparedDemo: true }, false)
  useUi.setState({ theme: 'projector', isInspectorOpen: false, toast: null })
  openSpeakerWindow()
}

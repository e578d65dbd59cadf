import { formatTime } from '#view-model/scene/text/format.ts'
import { Button } from '#ui/components/Button.tsx'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import { usePlayer, usePlayerState, usePlayerSelector, useWorkspace } from '#ui/state/usePlayer.ts'
import { openNewPausePointForm, annotateRunOrToast } from '#features/teach/pause-points/store.ts'
import { PausePointList } from '#features/teach/pause-points/PausePointList.tsx'
import { useMemo } from 'react'
import { CommitOnBlurTextField } from '#ui/components/form-fields.tsx'
import { MAX_QR_URL_BYTES, utf8ByteLength } from '#features/share/qr/encoder.ts'
import { ShareLinkBox } from '#features/share/link/ShareLinkBox.tsx'
import { downloadScenario } from '#features/share/panel/scenario-download.ts'
import { toShareUrl } from '#features/share/link/share-url.ts'
import { useShareLink } from '#features/share/link/useShareLink.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { createRewoundCopy } from '#ui/state/shared-workspace.ts'
import { isPresentedAlone, presentOpenRun } from '#features/teach/lecture/playback/slide-sync.ts'
import { openSpeakerWindow } from './shortcuts.ts'

/** Lets a lecturer edit a run's title and pause points (stops), then share or present it. */
export function PausePointsPanel() {
  const player = usePlayer()
  usePlayerState()
  const rename = (title: string) =>
    title !== '' && annotateRunOrToast(player, { title }, `Renamed the demo to “${title}”.`)
  return (
    <>
      <div className="mb-6">
        <CommitOnBlurTextField label="Title" value={player.run().plan.scenario.title} onChange={rename} />
      </div>
      <TitledSection title="Pause points">
        <p className="mb-3 text-14">
          Start playback and inject the faults you want to show. Add a pause point wherever you want to explain
          something or ask a question.
        </p>
        <div className="mb-3 flex flex-wrap items-center gap-x-3">
          <Button variant="filled" onClick={() => openNewPausePointForm(player)}>
            Add a pause point here
          </Button>
          <CurrentTime />
        </div>
        <PausePointList />
      </TitledSection>
      <ShareDemo />
    </>
  )
}

function CurrentTime() {
  const time = usePlayerSelector((player) => formatTime(player.getState().at, player.run().plan))
  return <span className="text-14 text-muted tabular-nums">{`at ${time}`}</span>
}

function ShareDemo() {
  const workspace = useWorkspace()
  const { player } = workspace
  const run = player.run()
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- the rewound workspace also depends on the run
  const rewound = useMemo(() => createRewoundCopy(workspace), [workspace, run])
  const result = useShareLink(rewound)
  const bytes = result && 'link' in result ? utf8ByteLength(toShareUrl(result.link)) : 0
  const size = `${bytes} bytes; the limit is ${MAX_QR_URL_BYTES}`
  const tooLong = run.plan.scenario.stops?.length
    ? `The link is too long for a QR code that can be scanned from the back of the room (${size}). Share the link instead, or show a QR code for the run without its pause points.`
    : `The link is too long (${size}), so its QR code would be too dense to scan from a distance. Share the link instead.`
  return (
    <TitledSection title="Share and present">
      <p className="mb-2 text-14 text-muted">
        The link, QR code and file all open at the start of the run. After the last pause point and the last event,
        playback fast-forwards to the end.
      </p>
      {result && 'link' in result && <ShareLinkBox link={result.link} title={run.plan.scenario.title} />}
      {result && 'problem' in result && <p className="text-14">{result.problem}</p>}
      {bytes > MAX_QR_URL_BYTES && <p className="mt-2 text-14">{tooLong}</p>}
      <div className="mt-3 flex flex-col items-start gap-2">
        <Button
          variant="outline"
          onClick={() => {
            player.seekToStart()
            useUiStore.getState().openDrawer('qr')
          }}
        >
          Show QR code
        </Button>
        <Button variant="outline" onClick={() => downloadScenario(workspace)}>
          Save as scenario file
        </Button>
        <Button variant="filled" className="mt-2" onClick={() => startDemo(workspace)}>
          Present with speaker view
        </Button>
        <p className="text-14 text-muted">
          This window becomes the audience view. It returns to the start of the run, with all answers cleared. Your
          notes open in a separate window.
        </p>
      </div>
    </TitledSection>
  )
}

/** Presents the demo from the start, discarding the answers given during rehearsal. */
function startDemo(workspace: Workspace): void {
  const { player } = workspace
  player.seekToStart()
  player.setSession({ ...player.session(), answers: new Map(), stop: null, isPreparedDemo: true }, false)
  if (isPresentedAlone(workspace)) presentOpenRun(workspace)
  useUiStore.setState({ isPresenting: true, isInspectorOpen: false, toast: null })
  openSpeakerWindow()
}

import { clickerKeyDirections } from '#features/teach/lecture/slide/slide-keys.ts'
import { useEffect, useMemo, useState, type ReactNode } from 'react'
import type { Lecture } from '#runtime/lecture/schema.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { Modal } from '#ui/components/FullPageDialog.tsx'
import { useWorkspace } from '#ui/state/usePlayer.ts'
import { getTextSlide, isLectureWorkspace, useLecturePosition } from '#ui/state/lecture-position.ts'
import { LectureQrCode } from './LectureQrCode.tsx'
import { closeQrDialog, useQrDialogLecture } from '#features/share/link/qr-dialog-store.ts'
import './qr.css'
import { formatTime } from '#view-model/scene/text/format.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { useShareLink } from '#features/share/link/useShareLink.ts'
import { LargeQrCode } from './LargeQrCode.tsx'
import { withoutCustomPausePoints, withoutUserEdits } from './short-links.ts'
import { fitsInQrCode } from './encoder.ts'
import { getRunTitle } from '#view-model/narration/run-title.ts'

/** Keys that close the dialog: the shortcut that opens it, and the keys of a presentation clicker. */
const closingKeys = ['e', ...Object.keys(clickerKeyDirections)]

/** Full-page dialog with a QR code for the current moment or a lecture. Pauses the run. */
export function QrDialog() {
  const workspace = useWorkspace()
  const currentLecture = useLecturePosition((state) => state.lecture)
  // A title or text slide has no moment to link to.
  const isTextSlide = getTextSlide(workspace) !== undefined
  const lecture = useQrDialogLecture((state) => state.lecture) ?? (isTextSlide ? currentLecture : null)
  useEffect(() => workspace.player.pause(), [workspace])
  return (
    <Modal
      aria-label="QR code"
      className="qr-page"
      onKeyDown={({ key, currentTarget }) => closingKeys.includes(key) && currentTarget.close()}
      onClick={({ target, currentTarget }) => {
        const isInteractive = target instanceof Element && target.closest('button, .qr-url') !== null
        if (!isInteractive) currentTarget.close()
        // The clicked button may unmount, and key events would then miss the dialog.
        else currentTarget.focus()
      }}
      // Return to the drawer that opened the dialog.
      onClose={() => closeQrDialog(lecture && !isLectureWorkspace(workspace) ? 'lecture' : null)}
    >
      <Button
        variant="outline"
        className="qr-close"
        aria-label="Close"
        onClick={({ currentTarget }) => currentTarget.closest('dialog')?.close()}
      >
        <Icon name="close" />
      </Button>
      {lecture ? (
        <LectureQrCode lecture={lecture}>
          {isLectureWorkspace(workspace) && !isTextSlide && <SwitchButton text="Show this moment" lecture={null} />}
        </LectureQrCode>
      ) : (
        <RunQrCode workspace={workspace}>
          {currentLecture && isLectureWorkspace(workspace) && (
            <SwitchButton text="Show the whole lecture" lecture={currentLecture} />
          )}
        </RunQrCode>
      )}
    </Modal>
  )
}

const SwitchButton = ({ text, lecture }: { text: string; lecture: Lecture | null }) => (
  <Button variant="outline" className="self-start" onClick={() => useQrDialogLecture.setState({ lecture })}>
    {text}
  </Button>
)

/** A reduced version of a run, for use if the full run's link is too long for a QR code. */
interface ShortenedRun {
  readonly workspace: Workspace
  readonly description: string
}

/** Shows the QR code of the current moment, or offers shorter alternatives if the link is too long. */
function RunQrCode({ workspace, children }: { workspace: Workspace; children: ReactNode }) {
  const [shortened, setShortened] = useState<ShortenedRun>()
  const shown = shortened?.workspace ?? workspace
  const result = useShareLink(shown)
  const { plan } = shown.player.run()
  return (
    <LargeQrCode
      title={getRunTitle(plan)}
      result={result}
      description={shortened?.description ?? 'Scan to open the run at this point.'}
      fallbackDrawer="share"
      shortenOptions={<ShortenOptions workspace={workspace} onChoose={setShortened} />}
      details={<p className="text-20">{`Paused at ${formatTime(shown.player.getState().at, plan)}`}</p>}
    >
      {children}
    </LargeQrCode>
  )
}

interface ShortenOptionsProps {
  readonly workspace: Workspace
  readonly onChoose: (shortened: ShortenedRun) => void
}

function ShortenOptions({ workspace, onChoose }: ShortenOptionsProps) {
  const [withoutStops, original] = useMemo(
    () => [withoutCustomPausePoints(workspace), withoutUserEdits(workspace)],
    [workspace],
  )
  return (
    <>
      {withoutStops && (
        <ShortenButton
          text="Show the run without pause points"
          workspace={withoutStops}
          description="This code opens the same run, without its custom pause points."
          onChoose={onChoose}
        />
      )}
      <ShortenButton
        text="Show the original scenario"
        workspace={original}
        description="This QR code opens the original scenario, without the changes made here."
        onChoose={onChoose}
      />
    </>
  )
}

interface ShortenButtonProps extends ShortenedRun, Pick<ShortenOptionsProps, 'onChoose'> {
  readonly text: string
}

/** A button that shows the QR code of a reduced run. Renders nothing if that link is also too long. */
function ShortenButton({ text, workspace, description, onChoose }: ShortenButtonProps) {
  const result = useShareLink(workspace)
  if (!result || 'problem' in result || !fitsInQrCode(result.link)) return null
  return (
    <Button variant="outline" onClick={() => onChoose({ workspace, description })}>
      {text}
    </Button>
  )
}

import { useEffect, useMemo, useState, type ReactNode } from 'react'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { Modal } from '../../ui/components/FullPageDialog.tsx'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import { isLecturePart, useLecturePosition } from '../../ui/state/lecture-position.ts'
import { LectureQrCode } from './LectureQrCode.tsx'
import { leaveCode, useCoded } from '../share/qr-state.ts'
import { strings } from './strings.ts'
import './qr.css'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { translate } from '../../lib/i18n.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { useLink } from '../share/useLink.ts'
import { Poster } from './Poster.tsx'
import { untold, untouched } from './shorter.ts'
import { fits } from './code.ts'
import { peekChecksum } from '../share/linkTo.ts'

/** The key that opened it, and those of a clicker, which has no others. */
const closingKeys = ['e', 'PageUp', 'PageDown']

/** The present moment, or a lecture, for a hall full of phones, over the whole page; the run waits meanwhile. */
export function QrPage() {
  const work = useWorkspace()
  const lecture = useCoded((coded) => coded.lecture)
  const going = useLecturePosition((now) => now.lecture)
  useEffect(() => work.player.pause(), [work])
  return (
    <Modal
      aria-label={strings.page()}
      className="qr-page"
      onKeyDown={({ key, currentTarget }) => closingKeys.includes(key) && currentTarget.close()}
      onClick={({ target, currentTarget }) => {
        const isForItself = target instanceof Element && target.closest('button, .qr-address') !== null
        if (!isForItself) currentTarget.close()
        // What was clicked may be gone, and the keys with it.
        else currentTarget.focus()
      }}
      // Back to where it was asked for.
      onClose={() => leaveCode(lecture && !isLecturePart(work) ? 'lecture' : null)}
    >
      <Button
        variant="outline"
        className="qr-close"
        aria-label={strings.close()}
        onClick={({ currentTarget }) => currentTarget.closest('dialog')?.close()}
      >
        <Icon name="close" />
      </Button>
      {lecture ? (
        <LectureQrCode lecture={lecture}>
          {isLecturePart(work) && <Other text={strings.showMoment()} lecture={null} />}
        </LectureQrCode>
      ) : (
        <OfRun work={work}>
          {going && isLecturePart(work) && <Other text={strings.showLecture()} lecture={going} />}
        </OfRun>
      )}
    </Modal>
  )
}

const Other = ({ text, lecture }: { text: string; lecture: Lecture | null }) => (
  <Button variant="outline" className="self-start" onClick={() => useCoded.setState({ lecture })}>
    {text}
  </Button>
)

/** What takes the place of a run that is too long. */
interface Shorter {
  readonly work: Workspace
  readonly about: string
}

/** The present moment; of a run that is too long, what else of it has a code. */
function OfRun({ work, children }: { work: Workspace; children: ReactNode }) {
  const [shorter, setShorter] = useState<Shorter>()
  const shown = shorter?.work ?? work
  const made = useLink(shown)
  const { timeline, plan } = shown.player.run()
  return (
    <Poster
      title={translate(plan.scenario.title)}
      made={made}
      about={shorter?.about ?? strings.scan()}
      other="share"
      ways={<Ways work={work} onChoose={setShorter} />}
      facts={
        <>
          <p className="text-20">{strings.pausedAt({ time: formatTime(shown.player.getState().at, plan) })}</p>
          <output aria-label={strings.checksum()} className="qr-checksum">
            {peekChecksum(timeline)}
          </output>
        </>
      }
    >
      {children}
    </Poster>
  )
}

interface WaysProps {
  readonly work: Workspace
  readonly onChoose: (shorter: Shorter) => void
}

/** First the same run without the texts, then nothing that was done. */
function Ways({ work, onChoose }: WaysProps) {
  const [same, asItCame] = useMemo(() => [untold(work), untouched(work)], [work])
  return (
    <>
      {same && <Way text={strings.showUntold()} work={same} about={strings.untold()} onChoose={onChoose} />}
      <Way text={strings.showUntouched()} work={asItCame} about={strings.untouched()} onChoose={onChoose} />
    </>
  )
}

interface WayProps extends Shorter, Pick<WaysProps, 'onChoose'> {
  readonly text: string
}

/** Nothing where that is too long as well. */
function Way({ text, work, about, onChoose }: WayProps) {
  const made = useLink(work)
  if (!made || 'problem' in made || !fits(made.link)) return null
  return (
    <Button variant="outline" onClick={() => onChoose({ work, about })}>
      {text}
    </Button>
  )
}

import { useEffect, useRef, useState, type KeyboardEvent } from 'react'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import { ToastBar } from '../../../ui/notifications/ToastBar.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { FullPageDialog } from '../../../ui/components/FullPageDialog.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { useOpener, useWorkspace, WorkspaceContext } from '../../../ui/state/usePlayer.ts'
import { useHandIns } from '../exercise/submissions-store.ts'
import { Submissions } from '../exercise/Submissions.tsx'
import { PartPicker } from './PartPicker.tsx'
import { Parts } from './Parts.tsx'
import { lectureNow, useMaking, keepThis, rename, useIsKept } from './store.ts'
import { finish, useUnfolded } from './expand-part.ts'
import { strings } from './strings.ts'
import { strings as library } from '../../library/strings.ts'
import { strings as saysShare } from '../../share/strings.ts'
import { minutesOf } from '../part-info.ts'
import { useLectures } from '../storage.ts'
import { isSent } from '../ownership.ts'
import { LinkError } from '../../../runtime/share-link/error.ts'
import { toAudienceLecture, encodeLecture } from '../../../runtime/share-link/lecture-link.ts'
import { translate } from '../../../lib/i18n.ts'
import { showCode } from '../../share/qr-state.ts'
import { LinkReachability } from '../../share/LinkReachability.tsx'
import { addressOf } from '../../share/site.ts'
import { downloadText, toSafeFileName } from '../../../ui/browser/download.ts'
import { copyToClipboard } from '../../../ui/browser/clipboard.ts'
import { addressAt } from '../address.ts'
import { linkForAudience } from '../../share/useLink.ts'
import type { Lecture } from '../../../runtime/lecture/lecture.ts'
import type { WorkspaceOpener } from '../../../ui/state/workspace.ts'
import { openIn } from '../open-part.ts'

interface LecturePageProps {
  /** Called when the user starts to present the lecture. */
  readonly onStart: () => void
}

/** A lecture, and beside it what can be added. */
export function LecturePage({ onStart }: LecturePageProps) {
  const work = useWorkspace()
  const opener = useOpener()
  const unfolded = useUnfolded((state) => state.work)
  const places = useMaking((making) => making.places)
  const isEmpty = places.length === 0
  const judging = useHandIns(({ key }) => (places.some((place) => place.key === key && place.part.goal) ? key : null))
  const [isSharing, setSharing] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => work.player.pause(), [work])

  const close = async () => {
    await finish()
    useUi.getState().openDrawer(null)
  }
  const start = async () => {
    if (await finish()) await startLecture(lectureNow(), 0, opener, onStart)
  }
  const share = async () => {
    if (isSharing || (await finish())) setSharing(!isSharing)
  }
  const onKeyDown = (event: KeyboardEvent<HTMLDialogElement>) => {
    const isInField = event.target instanceof Element && event.target.matches('input, textarea, select')
    if (event.key !== '/' || isInField || !useUi.getState().letterKeys) return
    event.preventDefault()
    field.current?.focus()
  }
  return (
    <FullPageDialog
      label={strings.page()}
      title={strings.page()}
      onClose={() => void close()}
      onKeyDown={onKeyDown}
      actions={
        <>
          <Button
            variant="outline"
            className="ms-auto"
            disabled={isEmpty}
            aria-expanded={isSharing}
            onClick={() => void share()}
          >
            {strings.share()}
          </Button>
          <Button variant="filled" disabled={isEmpty} onClick={() => void start()}>
            <Icon name="play" size={18} /> {strings.start()}
          </Button>
          <Button aria-label={strings.close()} aria-keyshortcuts="Escape" onClick={() => void close()}>
            <Icon name="close" />
          </Button>
        </>
      }
    >
      <div className="shrink-0 laptop:flex">
        <div className="shrink-0 border-line bg-panel px-4 py-4 laptop:sticky laptop:top-14 laptop:h-[calc(100dvh-3.5rem)] laptop:w-[min(34rem,44vw)] laptop:overflow-y-auto laptop:border-e laptop:px-6">
          <Head />
          {isSharing && !isEmpty && <Share />}
          <Parts />
        </div>
        {judging === null ? <PartPicker field={field} /> : <Submissions key={judging} of={judging} />}
      </div>
      {/* Its way back is that of the run whose stops are changed. */}
      <WorkspaceContext value={unfolded ?? work}>
        <ToastBar />
      </WorkspaceContext>
    </FullPageDialog>
  )
}

const LONGEST = inputLimits.lineChars

/** What the lecture is called, and how long it takes. */
function Head() {
  const title = useMaking((making) => making.title)
  const places = useMaking((making) => making.places)
  const isKept = useIsKept()
  const trouble = useLectures((lectures) => lectures.trouble)
  const isWritten = useLectures(({ unwritten }) => unwritten === 0)
  const minutes = places.reduce((sum, { part }) => sum + minutesOf(part), 0)
  return (
    <div className="mb-4">
      <input
        aria-label={strings.title()}
        placeholder={strings.titleHint()}
        maxLength={LONGEST}
        autoComplete="off"
        className="h-12 w-full rounded-cell border-[1.5px] border-border bg-bg px-3 text-20 font-bold placeholder:font-normal placeholder:text-muted"
        value={title}
        onChange={({ target }) => rename(target.value)}
      />
      {places.length > 0 && (
        <p className="mt-2 text-14 text-muted">
          {strings.size({
            scenarios: library.found({ count: places.length }),
            minutes: library.minutes({ count: minutes }),
          })}
          {isKept && trouble === undefined && (
            // While one types it stays away, and does not come and go with each letter.
            <span className={isWritten ? 'transition-[visibility] delay-300 duration-0' : 'invisible'}>
              {` · ${strings.keptHere()}`}
            </span>
          )}
        </p>
      )}
      {!isKept && isSent(lectureNow(), []) && (
        <p className="mt-1 flex flex-wrap items-center gap-x-3 text-14">
          {saysShare.fromLink()}
          <Button variant="outline" onClick={keepThis}>
            {strings.keepThis()}
          </Button>
        </p>
      )}
      {trouble !== undefined && <p className="mt-2 text-14">{trouble}</p>}
    </div>
  )
}

/** The ways in which a lecture leaves this page, and what each of them holds. */
function Share() {
  const ways = [
    {
      title: strings.forAudience(),
      hint: strings.forAudienceHint(),
      act: strings.copyAudience(),
      go: () => copy(() => encodeLecture(toAudienceLecture(lectureNow()))),
    },
    {
      title: strings.asCode(),
      hint: strings.asCodeHint(),
      act: strings.showCode(),
      go: () => showCode(lectureNow()),
    },
    {
      title: strings.forColleague(),
      hint: strings.forColleagueHint(),
      act: strings.copyColleague(),
      go: () => copy(() => addressAt(encodeLecture(lectureNow()), -1)),
    },
    { title: strings.asFile(), hint: strings.asFileHint(), act: strings.saveFile(), go: save },
  ]
  return (
    <section
      ref={(section) => section?.scrollIntoView({ block: 'center' })}
      aria-label={strings.share()}
      className="mb-4 rounded-card border-[1.5px] border-ink bg-bg px-4"
    >
      <LinkReachability
        title={translate(lectureNow().title) || strings.page()}
        make={() => linkForAudience(lectureNow())}
      />
      {ways.map(({ title, hint, act, go }) => (
        <div key={title} className="flex items-center gap-3 border-line py-3 not-first:border-t">
          <div className="min-w-0 flex-1">
            <p className="font-semibold">{title}</p>
            <p className="text-14 text-muted">{hint}</p>
          </div>
          <Button variant="outline" className="text-14" onClick={go}>
            {act}
          </Button>
        </div>
      ))}
    </section>
  )
}

async function copy(link: () => string): Promise<void> {
  const { showToast } = useUi.getState()
  try {
    const isCopied = await copyToClipboard(addressOf(link()))
    showToast({ text: isCopied ? strings.copied() : strings.notCopied() })
  } catch (error) {
    if (!(error instanceof LinkError)) throw error
    showToast({ text: translate(error.message) })
  }
}

function save(): void {
  const lecture = lectureNow()
  downloadText(toSafeFileName(lecture.title || strings.page()), JSON.stringify(lecture, null, 2), 'application/json')
}

/** Gives a lecture from one of its parts on: this page becomes the audience's, and nothing has been answered yet. */
const startLecture = (lecture: Lecture, place: number, opener: WorkspaceOpener, onStart: () => void): Promise<void> =>
  opener.workspace(async () => {
    const work = await openIn(lecture, place)
    onStart()
    useUi.setState({ drawer: null, theme: 'projector', isInspectorOpen: false, toast: null })
    return work
  })

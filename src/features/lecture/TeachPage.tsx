import { useEffect, useState, type ReactNode } from 'react'
import { Link } from 'wouter'
import { translate } from '../../lib/i18n.ts'
import type { Lecture } from '../../runtime/lecture/lecture-schema.ts'
import { isSingleFileBuild } from '../../ui/browser/page-url.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { PageHeading } from '../../ui/components/PageHeading.tsx'
import { strings as headerStrings } from '../../ui/header-strings.ts'
import { useUiStore, type DrawerId } from '../../ui/state/ui-store.ts'
import { useWorkspaceOpener } from '../../ui/state/usePlayer.ts'
import { getPresetLectures } from '../catalog/preset-lectures.ts'
import { OpenChallengeFileButton } from '../catalog/OpenChallengeFileButton.tsx'
import { getTopLevelPage } from '../catalog/site-pages.ts'
import { strings } from '../catalog/strings.ts'
import { universityCourses, type UniversityCourse } from '../catalog/university-course-topics.ts'
import { UnreadableSavesNotice } from '../saved-work/UnreadableSavesNotice.tsx'
import { OfflineButtons } from '../share/DownloadOfflineAppSection.tsx'
import { openLectureInEditor } from './editor/editor-store.ts'
import { refreshLectures, useLectureStore } from './lecture-store.ts'
import { UniversityCourseLectureList, LatestLectureBanner, LectureCard, LectureRow } from './LectureLists.tsx'
import { startLecture } from './start-lecture.ts'

interface TeachPageProps {
  readonly hasLiveVoting: boolean
  readonly onStart: () => void
}

/** The page for lecturers: their own lectures, ready-made ones, course plans and teaching tools. */
export function TeachPage({ hasLiveVoting, onStart }: TeachPageProps) {
  const opener = useWorkspaceOpener()
  const [latest, ...others] = useLectureStore((state) => state.lectures)
  const unreadable = useLectureStore((state) => state.unreadable)
  const [course, setCourse] = useState<UniversityCourse>()
  useEffect(() => void refreshLectures(), [])
  const present = (lecture: Lecture) => void startLecture(lecture, opener, onStart)
  return (
    <div className="site-content">
      <div className="flex flex-wrap items-center justify-between gap-x-6">
        <PageHeading {...getTopLevelPage('teach')} />
        <Button variant="outline" className="mb-4 text-14" onClick={createLecture}>
          <Icon name="plus" size={18} /> {strings.newLecture()}
        </Button>
      </div>
      {latest && <LatestLectureBanner id={latest.id} lecture={latest.lecture} onPresent={present} />}
      {others.length > 0 && (
        <section className="pb-6">
          <h2 className="pb-2 text-20 font-bold">{strings.otherLectures()}</h2>
          <ul>
            {others.map(({ id, lecture }) => (
              <LectureRow key={id} id={id} lecture={lecture} onPresent={present} />
            ))}
          </ul>
        </section>
      )}
      <UnreadableSavesNotice storeName="lectures" records={unreadable} refresh={refreshLectures} />
      <section className="pb-7">
        <h2 className="pb-2 text-20 font-bold">{strings.presetLectures()}</h2>
        <ul className="grid gap-x-6 gap-y-4 tablet:grid-cols-2 laptop:grid-cols-5">
          {getPresetLectures().map((lecture) => (
            <LectureCard key={lecture.title} lecture={lecture} onPresent={present} />
          ))}
        </ul>
      </section>
      <div className="flex flex-wrap gap-x-10 gap-y-6 border-t border-line pt-6">
        <Tool title={strings.writeScenario()} hint={strings.writeScenarioHint()}>
          <Link href="/editor/" className="site-chip">
            {headerStrings.build()}
          </Link>
          <DrawerButton drawer="saved">{headerStrings.saved()}</DrawerButton>
        </Tool>
        <Tool title={strings.writeChallenge()} hint={strings.writeChallengeHint()}>
          <OpenChallengeFileButton />
        </Tool>
        <Tool title={strings.setExercise()} hint={strings.setExerciseHint()}>
          <button type="button" className="site-chip" onClick={createLecture}>
            {strings.chooseScenario()}
          </button>
        </Tool>
        <Tool title={strings.setQuestions()} hint={strings.sheetsDescription()}>
          <Link href="/practice/sheets/" className="site-chip">
            {strings.sheets()}
          </Link>
        </Tool>
        <Tool title={strings.gradeHomework()} hint={strings.gradingDescription()}>
          <Link href="/teach/grading/" className="site-chip">
            {strings.grading()}
          </Link>
        </Tool>
        {hasLiveVoting && (
          <Tool title={strings.askClass()} hint={strings.askClassHint()}>
            <DrawerButton drawer="room">{headerStrings.liveVoting()}</DrawerButton>
          </Tool>
        )}
        {!isSingleFileBuild && (
          <Tool title={strings.elsewhere()} hint={strings.elsewhereHint()} className="basis-xs">
            <OfflineButtons />
          </Tool>
        )}
        <Tool title={strings.followSyllabus()} hint={strings.followSyllabusHint()} className="basis-md">
          {universityCourses.map((option) => (
            <button
              key={option}
              type="button"
              className="site-chip"
              aria-pressed={option === course}
              onClick={() => setCourse(option === course ? undefined : option)}
            >
              {translate(option)}
            </button>
          ))}
        </Tool>
      </div>
      {course && (
        <section key={course} ref={scrollIntoView} className="scroll-mt-32 pt-7">
          <UniversityCourseLectureList course={course} onPresent={present} />
        </section>
      )}
      <p className="mt-6 border-t border-line pt-2">
        <Link href="/accessibility/" className="inline-flex min-h-11 items-center text-15 underline underline-offset-4">
          {strings.accessibility()}
        </Link>
      </p>
    </div>
  )
}

const createLecture = () => openLectureInEditor({ lecture: 1, title: '', parts: [] })

const scrollIntoView = (element: Element | null): void => element?.scrollIntoView()

interface ToolProps {
  readonly title: string
  readonly hint: string
  readonly className?: string
  readonly children: ReactNode
}

const Tool = ({ title, hint, className = 'basis-64', children }: ToolProps) => (
  <section className={`flex min-w-0 grow flex-col ${className}`}>
    <h2 className="text-18 font-bold">{title}</h2>
    <p className="flex-1 pt-1 pb-2 text-15 text-muted">{hint}</p>
    <p className="flex flex-wrap gap-2">{children}</p>
  </section>
)

const DrawerButton = ({ drawer, children }: { drawer: DrawerId; children: string }) => (
  <button type="button" className="site-chip" onClick={() => useUiStore.getState().openDrawer(drawer)}>
    {children}
  </button>
)

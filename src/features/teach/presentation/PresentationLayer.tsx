import { useEffect, useLayoutEffect, useRef } from 'react'
import { createWorkspaceSwitcher } from '../lecture/playback/navigation.ts'
import { useWindowSync } from './speaker/WindowSync.ts'
import { useWorkspaceOpener, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { isSimulatorPath } from '../../../ui/browser/page-url.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { useNavigation } from '../../../ui/state/navigation.ts'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { ThirdPartyWarning } from '../lecture/ThirdPartyWarning.tsx'
import { DrawingCanvas } from './DrawingCanvas.tsx'
import { Spotlight } from './Spotlight.tsx'
import { usePresentation, presentationStore } from './store.ts'
import { TypedNumberOverlay } from './TypedNumberOverlay.tsx'
import './presentation.css'
import { Modal } from '../../../ui/components/FullPageDialog.tsx'

const MainWindowLectureMenu = lazyComponent<'MainWindowLectureMenu', { showsPartTitle: boolean }>(
  () => import('../lecture/playback/LectureMenu.tsx'),
  'MainWindowLectureMenu',
)
const PresentationMenu = lazyComponent<'PresentationMenu', { isSimulator: boolean }>(
  () => import('./PresentationMenu.tsx'),
  'PresentationMenu',
)

export function PresentationLayer() {
  const workspace = useWorkspace()
  const opener = useWorkspaceOpener()
  const { lectureId, isBlackedOut, isSpotlightOn, isDrawing } = usePresentation((state) => state)
  const isPresenting = useUiStore(({ theme }) => theme === 'projector')
  const isSimulator = useNavigation(({ path }) => isSimulatorPath(path))
  useWindowSync(lectureId, 'audience', workspace, createWorkspaceSwitcher(workspace, opener))
  return (
    <>
      {isPresenting && <PresentationMenu isSimulator={isSimulator} />}
      {isPresenting && isSimulator && <Corner />}
      {isSpotlightOn && isSimulator && <Spotlight />}
      {isDrawing && isSimulator && <DrawingCanvas />}
      <TypedNumberOverlay />
      {isBlackedOut && <Blackout />}
    </>
  )
}

/** The lecture menu in a corner of the projected view. Sets `--corner-width`, so that labels can avoid it. */
function Corner() {
  const corner = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const { style } = document.documentElement
    const observer = new ResizeObserver(([entry]) =>
      style.setProperty('--corner-width', `${entry?.target.getBoundingClientRect().right ?? 0}px`),
    )
    if (corner.current) observer.observe(corner.current)
    return () => {
      observer.disconnect()
      style.removeProperty('--corner-width')
    }
  }, [])
  // In a lecture, the part's title gets a row of its own above the stage.
  const isInLecture = useLecturePosition(({ lecture }) => lecture !== null)
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute('data-part-title', isInLecture)
    return () => document.documentElement.removeAttribute('data-part-title')
  }, [isInLecture])
  return (
    <div ref={corner} className="lecture-position flex min-h-11 items-center gap-3">
      <MainWindowLectureMenu showsPartTitle />
      <ThirdPartyWarning />
    </div>
  )
}

const endBlackout = () => presentationStore.setState({ isBlackedOut: false })

/** A black screen that blocks the page until any key press, click or touch. */
const Blackout = () => (
  <Modal
    aria-label="The screen is blacked out. Click or press any key to return."
    className="black-screen"
    onClose={endBlackout}
    onClick={endBlackout}
    onKeyDown={(event) => {
      event.preventDefault()
      if (!event.repeat) endBlackout()
    }}
  />
)

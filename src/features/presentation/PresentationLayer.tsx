import { useEffect, useRef } from 'react'
import { createWorkspaceSwitcher } from '../lecture/playback/navigate.ts'
import { useInStep } from './speaker/WindowSync.ts'
import { useOpener, useWorkspace } from '../../ui/state/usePlayer.ts'
import { lazyComponent } from '../../ui/components/lazy-component.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { ExternalContentBadge } from '../lecture/ExternalContentBadge.tsx'
import { Pen } from './Pen.tsx'
import { Spotlight } from './Spotlight.tsx'
import { useHall, hall } from './state.ts'
import { StopNumber } from './StopNumber.tsx'
import './presentation.css'
import { Modal } from '../../ui/components/FullPageDialog.tsx'
import { strings } from './strings.ts'

const PlaceHere = lazyComponent(() => import('../lecture/playback/LectureMenu.tsx'), 'MainLectureMenu')
const HallMenu = lazyComponent(() => import('./PresentationMenu.tsx'), 'PresentationMenu')

/** What the audience's page has of a lecture: it is in step with the speaker's window, and what lies over it in a hall. */
export function PresentationLayer() {
  const work = useWorkspace()
  const opener = useOpener()
  const { lecture, isDark, isSpotlit, isDrawing } = useHall((all) => all)
  const isPresenting = useUi(({ theme }) => theme === 'projector')
  useInStep(lecture, 'audience', work, createWorkspaceSwitcher(work, opener))
  return (
    <>
      {isPresenting && <HallMenu />}
      {isPresenting && <Corner />}
      {isSpotlit && <Spotlight />}
      {isDrawing && <Pen />}
      <StopNumber />
      {isDark && <BlackPage />}
    </>
  )
}

/** The position in the lecture and the source of its text. Sets `--corner-width`, so that the page can keep its own labels clear. */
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
  return (
    <div ref={corner} className="hall-place flex min-h-11 items-center gap-3">
      <PlaceHere />
      <ExternalContentBadge />
    </div>
  )
}

const showAgain = () => hall.setState({ isDark: false })

/** Nothing to look at but the lecturer. What was there is out of reach until any key, click or touch. */
const BlackPage = () => (
  <Modal
    aria-label={strings.black()}
    className="black-page"
    onClose={showAgain}
    onClick={showAgain}
    onKeyDown={(event) => {
      event.preventDefault()
      if (!event.repeat) showAgain()
    }}
  />
)

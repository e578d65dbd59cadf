import { useEffect, useState, useSyncExternalStore } from 'react'
import { translate } from '../../../lib/i18n.ts'
import { LectureMenu } from '../../lecture/playback/LectureMenu.tsx'
import { trackSlide } from '../../lecture/playback/track-slide.ts'
import { stepLecture } from '../../lecture/playback/navigate.ts'
import { useStableCallback } from '../../../ui/hooks/useStableCallback.ts'
import { getWorkspaceTitle } from '../../../ui/state/workspace-helpers.ts'
import { join, useHall } from '../state.ts'
import { StopNumber } from '../StopNumber.tsx'
import { Logo } from '../../../ui/components/Icon.tsx'
import { ToastBar } from '../../../ui/notifications/ToastBar.tsx'
import { useTheme } from '../../../ui/state/theme.ts'
import { tickWhilePlaying } from '../../../ui/state/playback-clock.ts'
import { WorkspaceContext } from '../../../ui/state/usePlayer.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { Clock } from './Clock.tsx'
import { SpeakerView } from './SpeakerView.tsx'
import { listenToKeys } from './keys.ts'
import { SpeakerControls } from './SpeakerControls.tsx'
import { useInStep, type WindowSync } from './WindowSync.ts'
import { strings } from './strings.ts'
import './speaker.css'
import { Button } from '../../../ui/components/Button.tsx'

/** The lecturer's own window: the audience's, which it steers, has nothing of what is in it. */
export function Speaker({ lecture }: { lecture: string }) {
  const [work, setWork] = useState<Workspace>()
  useTheme()
  useEffect(() => void join(lecture), [lecture])
  const inStep = useInStep(lecture, 'speaker', work, setWork)
  useEffect(() => work && trackSlide(work), [work])
  useEffect(() => work && tickWhilePlaying(work.player), [work])
  const turnTo = useStableCallback((by: 1 | -1) => void (work && stepLecture(work, setWork, by)))
  useEffect(() => work && listenToKeys(work.player, turnTo), [work, turnTo])
  const title = work && translate(getWorkspaceTitle(work))
  useEffect(() => {
    document.title = title === undefined ? strings.speaker() : strings.title({ scenario: title })
  }, [title])
  return (
    <div className="speaker">
      <header className="speaker-header">
        <Logo />
        <h1 className="min-w-0 truncate text-18 font-bold">{title ?? strings.speaker()}</h1>
        {work && <LectureMenu workspace={work} showWorkspace={setWork} showsMinutes />}
        <Audience inStep={inStep} />
        <Clock lecture={lecture} />
      </header>
      {work ? (
        <WorkspaceContext value={work}>
          <main className="speaker-desk">
            <SpeakerView />
          </main>
          <SpeakerControls turn={turnTo} />
          <StopNumber />
          <ToastBar />
        </WorkspaceContext>
      ) : (
        <main className="grid place-items-center p-8 text-20">{strings.waiting()}</main>
      )}
    </div>
  )
}

/** How many see it; and a way to open their window again. */
function Audience({ inStep }: { inStep: WindowSync }) {
  const count = useSyncExternalStore(inStep.watch, () => inStep.countOf('audience'))
  const isDark = useHall((now) => now.isDark)
  return (
    <div className="flex flex-wrap items-center gap-x-3 text-14">
      <output className={count === 0 ? 'font-bold text-lost' : 'text-muted'}>
        {count === 0 ? strings.nobody() : isDark ? strings.isBlack() : strings.audience({ count })}
      </output>
      {count === 0 && (
        <Button variant="outline" onClick={openAudience}>
          {strings.openAudience()}
        </Button>
      )}
    </div>
  )
}

/** It knows by the session that it shares with this window which lecture it belongs to. */
function openAudience(): void {
  const query = new URLSearchParams(location.search)
  query.delete('speaker')
  query.set('theme', 'projector')
  open(`?${query}`)
}

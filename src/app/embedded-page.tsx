import { type ReactNode, useEffect, useState } from 'react'
import { ScenarioError } from '../core/engine/errors.ts'
import { LinkError } from '../runtime/share-link/error.ts'
import { translate } from '../lib/i18n.ts'
import { isAbortError } from '../ui/state/long-task.ts'
import { useUi } from '../ui/state/ui-store.ts'
import { openDefaultWorkspace, type Workspace } from '../ui/state/workspace.ts'
import { openRequestedScenario } from '../features/library/open-from-url.ts'
import { openRunOrLectureLink } from '../features/lecture/open-any-link.ts'
import { parseEmbedParams, type EmbedParams } from '../features/share/embed/url-options.ts'
import { CaptionBand } from '../features/lesson/caption/CaptionBand.tsx'
import { TimelinePlace } from './TimelinePlace.tsx'
import { getWorkspaceTitle } from '../ui/state/workspace-helpers.ts'
import { installFocusRestorer } from '../ui/browser/restore-focus.ts'
import { installKeyBindings } from '../features/shortcuts/key-bindings.ts'
import { NoticeBar } from '../ui/notifications/NoticeBar.tsx'
import { ToastBar } from '../ui/notifications/ToastBar.tsx'
import { LiveRegion } from '../ui/live-region/LiveRegion.tsx'
import { TargetMenu } from '../ui/stage/menu/TargetMenu.tsx'
import { Stage } from '../ui/stage/Stage.tsx'
import { ErrorBoundary } from '../ui/components/error-boundary/ErrorBoundary.tsx'
import { useTheme } from '../ui/state/theme.ts'
import { tickWhilePlaying } from '../ui/state/playback-clock.ts'
import { PlaybackBar } from '../ui/timeline/transport/PlaybackBar.tsx'
import { WorkspaceContext } from '../ui/state/usePlayer.ts'
import { VerdictBar } from '../features/inspector/verdicts/VerdictBar.tsx'
import { strings as saysPage } from '../ui/strings.ts'
import '../features/share/embed/embed.css'
import { RunControls } from '../features/runs/compare/RunControls.tsx'
import { ExternalContentBadge } from '../features/lecture/ExternalContentBadge.tsx'
import { getEmbedHost, connectEmbedHost } from '../features/share/embed/post-message.ts'
import { Icon } from '../ui/components/Icon.tsx'
import { useFullPageLinkProps } from '../features/share/useLink.ts'
import { strings } from '../features/share/embed/strings.ts'

/** The page with nothing around the run, as its address asks for it. */
export async function embeddedPage({ search, hash }: Location): Promise<ReactNode> {
  const asked = parseEmbedParams(search)
  useUi.setState({ isEmbedded: true })
  return <Embedded first={await opened(asked, hash)} asked={asked} />
}

/** The link in the address, else the scenario that it names, else the one that the page opens on. */
async function opened({ scenario, variant }: EmbedParams, link: string): Promise<Workspace> {
  if (link.length > 1) {
    try {
      return await openRunOrLectureLink(link)
    } catch (error) {
      const isWrong = error instanceof LinkError || error instanceof ScenarioError
      if (isWrong) useUi.getState().setNotice({ text: translate(error.message), actions: [] })
      else if (!isAbortError(error)) throw error
    }
  }
  return scenario === undefined ? openDefaultWorkspace() : openRequestedScenario(scenario, variant)
}

/** One piece of work within somebody else's page: what is seen of it, and nothing that leads away. It leaves the address alone. */
function Embedded({ first, asked }: { first: Workspace; asked: EmbedParams }) {
  const [work, setWork] = useState(first)
  const { player } = work
  useTheme()
  useEffect(installFocusRestorer, [])
  useEffect(() => tickWhilePlaying(player), [player])
  useEffect(() => installKeyBindings(player, (by) => player.stepStop(by)), [player])
  useEffect(() => {
    const host = getEmbedHost(window, asked.origin)
    if (!host) return undefined
    return connectEmbedHost(host, work, (next) => {
      useUi.setState({ selection: null, menu: null, notice: null, toast: null })
      setWork(next)
    })
  }, [work, asked])
  useEffect(() => {
    if (asked.autoplay) first.player.play()
  }, [first, asked])
  useEffect(() => {
    document.title = saysPage.title({ scenario: translate(getWorkspaceTitle(work)) })
  }, [work])

  return (
    <WorkspaceContext value={work}>
      <div className="page page-embedded">
        <main className="contents">
          <h1 className="sr-only">{translate(getWorkspaceTitle(work))}</h1>
          <div className="page-stage">
            <Stage player={player} />
            <ExternalContentBadge />
            <NoticeBar />
          </div>
          <div className="page-verdicts">
            <VerdictBar>
              <OpenInFull />
            </VerdictBar>
          </div>
          <div className="page-below">
            <ErrorBoundary view="CaptionBand" className="page-caption">
              <CaptionBand />
            </ErrorBoundary>
          </div>
        </main>
        <ErrorBoundary view="TimelinePlace" className="page-timeline">
          <TimelinePlace>
            {asked.controls && (
              <PlaybackBar>
                <RunControls />
              </PlaybackBar>
            )}
          </TimelinePlace>
        </ErrorBoundary>
      </div>
      <TargetMenu />
      <ToastBar />
      <LiveRegion />
    </WorkspaceContext>
  )
}

/** The present moment on the whole page. */
function OpenInFull() {
  return (
    <a className="embed-full" {...useFullPageLinkProps()}>
      <span>{strings.openInFaultline()}</span>
      <Icon name="outside" size={16} />
    </a>
  )
}

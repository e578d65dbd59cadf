import { useRef, useState, type ReactNode } from 'react'
import { Link } from 'wouter'
import { getChapterPath } from '../../ui/browser/page-url.ts'
import { useSandboxSlug, useWorkspace } from '../../ui/state/usePlayer.ts'
import { findChapterCardSummary } from '../../view-model/essay/chapter-card-summaries.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { lazyComponent } from '../../ui/components/lazy-component.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { useLecturePosition } from '../../ui/state/lecture-position.ts'
import { ThirdPartyTextWarning } from '../../features/lecture/ThirdPartyTextWarning.tsx'
import { strings } from '../../ui/header-strings.ts'

const ToolsMenu = lazyComponent(() => import('./ToolsMenu.tsx'), 'ToolsMenu')
const preloadShare = () => void import('../../features/share/SharePanel.tsx').catch(() => {})
const MainLectureMenu = lazyComponent(
  () => import('../../features/lecture/playback/LectureMenu.tsx'),
  'MainLectureMenu',
)
const RunSwitcher = lazyComponent(() => import('../../features/lesson/counterfactual/RunSwitcher.tsx'), 'RunSwitcher')
const loadSandboxControls = () => import('../../features/sandbox/SandboxControls.tsx')
const SandboxControls = lazyComponent(loadSandboxControls, 'SandboxControls')
const SandboxSubtitle = lazyComponent(loadSandboxControls, 'SandboxSubtitle')
const DisabledRulesBadge = lazyComponent(loadSandboxControls, 'DisabledRulesBadge')

/** The simulator's title and actions. On a phone it replaces the site header, and links back to the run's section. */
export function TitleBar({ title }: { title: string }) {
  const isInLecture = useLecturePosition(({ lecture }) => lecture !== null)
  const { origin, parentPage } = useWorkspace()
  const isSandbox = useSandboxSlug() !== undefined
  return (
    <TitleBarBackLinkAndHeading
      title={title}
      subtitle={isSandbox ? <SandboxSubtitle /> : !isInLecture && title === origin.title ? origin.subtitle : undefined}
      parent={
        isSandbox
          ? getAlgorithmIndexPage()
          : (parentPage ?? getScenarioListingPage(origin.chapter, origin.program !== undefined))
      }
      grandparent={parentPage?.href.startsWith('/algorithms/') ? getAlgorithmIndexPage() : undefined}
    >
      <ThirdPartyTextWarning />
      {isSandbox ? <DisabledRulesBadge /> : <RunSwitcher />}
      {isInLecture && <MainLectureMenu className="laptop:flex-1 max-laptop:shrink-0 max-laptop:[fieldset~&]:shrink" />}
      {/* The buttons have minimum widths, so that they do not shift when the web font loads. */}
      <nav aria-label={strings.runActions()} className="ms-auto flex shrink-0 items-center laptop:gap-1">
        <Link
          href="/search/"
          aria-label={strings.search()}
          className="grid size-11 place-items-center laptop:hidden [fieldset~nav>&]:hidden"
        >
          <Icon name="search" />
        </Link>
        {isSandbox && <SandboxControls />}
        <ToolsButton />
        <ShareButton />
        <PresentButton />
      </nav>
    </TitleBarBackLinkAndHeading>
  )
}

interface ParentPage {
  readonly href: string
  readonly title: string
}

interface TitleBarFrameProps {
  readonly title: string
  readonly subtitle: ReactNode
  readonly parent: ParentPage
  readonly grandparent?: ParentPage | undefined
  readonly children?: ReactNode
}

/** The title bar's back link and heading. Needs no open scenario, so the build can prerender it. */
export function TitleBarBackLinkAndHeading({ title, subtitle, parent, grandparent, children }: TitleBarFrameProps) {
  return (
    <div className="title-bar flex min-h-0 flex-1 items-center gap-x-3 border-b border-line ps-1 pe-1 max-laptop:gap-x-1 laptop:px-6">
      {grandparent && (
        <Link
          href={grandparent.href}
          className="flex min-h-11 shrink-0 items-center gap-3 text-15 text-muted hover:text-ink max-laptop:hidden"
        >
          {grandparent.title} <span aria-hidden="true">/</span>
        </Link>
      )}
      <Link
        href={parent.href}
        className="flex min-h-11 min-w-11 shrink-0 items-center justify-center gap-3 text-15 text-muted hover:text-ink"
      >
        <Icon name="chevron" className="rotate-90 text-ink laptop:hidden rtl:-rotate-90" />
        <span className="max-laptop:sr-only">{parent.title}</span>
        <span aria-hidden="true" className="max-laptop:hidden">
          /
        </span>
      </Link>
      <hgroup className="min-w-0 items-baseline gap-x-3 laptop:flex">
        <h1 className="font-bold laptop:truncate laptop:text-20 max-laptop:line-clamp-2 max-laptop:text-15 max-laptop:leading-[1.1]">
          {translate(title)}
        </h1>
        {subtitle && (
          <p className="shrink-[10000] truncate text-13 leading-[1.15] text-muted laptop:text-18 laptop:leading-normal">
            {typeof subtitle === 'string' ? translate(subtitle) : subtitle}
          </p>
        )}
      </hgroup>
      {children}
    </div>
  )
}

export const getAlgorithmIndexPage = (): ParentPage => ({ href: '/algorithms/', title: strings.algorithms() })

/** Returns the page that lists a scenario: its chapter, the challenges, or else the course. */
export function getScenarioListingPage(chapter: string, hasProgram: boolean): ParentPage {
  const cover = findChapterCardSummary(chapter)
  if (hasProgram) return { href: '/challenges/', title: strings.challenges() }
  if (!cover) return { href: '/course/', title: strings.course() }
  return { href: getChapterPath(cover), title: `${cover.number} ${translate(cover.title)}` }
}

export function PresentButton() {
  const isPresenting = useUiStore((ui) => ui.theme === 'projector')
  return (
    <Button
      variant="outline"
      className="ms-2 min-w-24 text-14 max-laptop:hidden"
      aria-pressed={isPresenting}
      onClick={({ currentTarget }) => {
        // Blur, so that Space controls playback instead of pressing this button again.
        currentTarget.blur()
        useUiStore.getState().setTheme(isPresenting ? 'system' : 'projector')
      }}
    >
      {strings.present()}
    </Button>
  )
}

/** The button that opens the Share panel. Hidden on phones, where the Tools menu has this entry. */
function ShareButton() {
  const isOpen = useUiStore((ui) => ui.drawer === 'share')
  return (
    <Button
      className="min-w-20 text-14 max-laptop:hidden"
      aria-expanded={isOpen}
      onPointerEnter={preloadShare}
      onClick={() => useUiStore.getState().openDrawer(isOpen ? null : 'share')}
    >
      {strings.share()}
    </Button>
  )
}

function ToolsButton() {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  return (
    <>
      <Button
        ref={button}
        className="text-14 laptop:min-w-18"
        aria-label={strings.tools()}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onPointerEnter={ToolsMenu.load}
        onClick={() => setOpen(true)}
      >
        <span className="max-laptop:hidden">{strings.tools()}</span>
        <span className="laptop:hidden">
          <Icon name="more" />
        </span>
      </Button>
      {isOpen && <ToolsMenu button={button} onClose={() => setOpen(false)} />}
    </>
  )
}

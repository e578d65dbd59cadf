import { getChapterPath } from '#content/course/course.ts'
import { findScenarioChapter } from '#content/course/items.ts'
import type { Chapter } from '#content/course/definition.ts'
import { useSandboxSlug, useWorkspace } from '#ui/state/usePlayer.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { MenuButton, type MenuProps } from '#ui/components/MenuButton.tsx'
import { useIsBuildingExecution } from '#ui/state/selectors/layout.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useLecturePosition } from '#ui/state/lecture-position.ts'
import { ThirdPartyWarning } from '#features/teach/lecture/ThirdPartyWarning.tsx'
import { Breadcrumbs, type ParentPage } from './Breadcrumbs.tsx'

const ToolsMenu = lazyComponent<'ToolsMenu', MenuProps>(() => import('./ToolsMenu.tsx'), 'ToolsMenu')
const preloadShare = () => void import('#features/share/panel/SharePanel.tsx').catch(() => {})
const MainWindowLectureMenu = lazyComponent(
  () => import('#features/teach/lecture/playback/LectureMenu.tsx'),
  'MainWindowLectureMenu',
)
const OriginalRunToggle = lazyComponent(
  () => import('#features/course/lesson/counterfactual/OriginalRunToggle.tsx'),
  'OriginalRunToggle',
)
const AlgorithmMenu = lazyComponent(() => import('#features/algorithms/sandbox/AlgorithmMenu.tsx'), 'AlgorithmMenu')
const RunContinueLink = lazyComponent<'RunContinueLink', { variant: 'bar'; className: string }>(
  () => import('#features/course/progress/RunContinueLink.tsx'),
  'RunContinueLink',
)
const loadSandboxControls = () => import('#features/algorithms/sandbox/SandboxControls.tsx')
const SandboxControls = lazyComponent(loadSandboxControls, 'SandboxControls')
const SandboxSubtitle = lazyComponent(loadSandboxControls, 'SandboxSubtitle')
const DisabledRulesBadge = lazyComponent(loadSandboxControls, 'DisabledRulesBadge')

/** The simulator's title and actions. It replaces the site header, and links back to the run's section. */
export function TitleBar({ title }: { title: string }) {
  const isInLecture = useLecturePosition(({ lecture }) => lecture !== null)
  const { origin, parentPage } = useWorkspace()
  const isSandbox = useSandboxSlug() !== undefined
  const isExecution = useIsBuildingExecution()
  return (
    <Breadcrumbs
      title={isSandbox && !isInLecture ? <AlgorithmMenu title={title} fallback={title} /> : title}
      subtitle={isSandbox ? <SandboxSubtitle /> : !isInLecture && title === origin.title ? origin.subtitle : undefined}
      parent={
        isSandbox
          ? algorithmsPage
          : (parentPage ?? getScenarioParentLink(findScenarioChapter(origin), origin.program !== undefined))
      }
    >
      <ThirdPartyWarning />
      {isSandbox ? <DisabledRulesBadge /> : !isExecution && <OriginalRunToggle />}
      {isInLecture && (
        <MainWindowLectureMenu className="laptop:flex-1 max-laptop:shrink-0 max-laptop:[fieldset~&]:shrink" />
      )}
      {/* The buttons have minimum widths, so that they do not shift when the web font loads. */}
      <nav aria-label="Run actions" className="ms-auto flex shrink-0 items-center laptop:gap-1">
        {isSandbox && <SandboxControls />}
        <RunContinueLink variant="bar" className={isSandbox ? 'max-[560px]:max-w-18' : ''} />
        <MenuButton Menu={ToolsMenu} className="tools-button text-14 laptop:min-w-16" aria-label="Tools">
          <span className="max-laptop:hidden">Tools</span>
          <Icon name="more" className="laptop:hidden" />
        </MenuButton>
        <ShareButton />
      </nav>
    </Breadcrumbs>
  )
}

export const algorithmsPage: ParentPage = { href: '/algorithms/', title: 'Algorithms' }

/** Returns the page that lists a scenario: its chapter, the challenges, or else the course. */
export function getScenarioParentLink(chapter: Chapter | undefined, hasProgram: boolean): ParentPage {
  if (hasProgram) return { href: '/challenges/', title: 'Challenges' }
  if (!chapter) return { href: '/course/', title: 'Course' }
  return { href: getChapterPath(chapter), title: chapter.title }
}

/** The button that opens the Share panel. Hidden on phones, where the Tools menu has this entry. */
function ShareButton() {
  const isOpen = useUiStore((ui) => ui.drawer === 'share')
  return (
    <Button
      className="min-w-16 text-14 max-laptop:hidden"
      aria-expanded={isOpen}
      onPointerEnter={preloadShare}
      onClick={() => useUiStore.getState().openDrawer(isOpen ? null : 'share')}
    >
      Share
    </Button>
  )
}

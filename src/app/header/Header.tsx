import { useRef, useState } from 'react'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon, Logo } from '../../ui/components/Icon.tsx'
import { lazyComponent } from '../../ui/components/lazy-component.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { useLecturePosition } from '../../ui/state/lecture-position.ts'
import { ExternalContentBadge } from '../../features/lecture/ExternalContentBadge.tsx'
import { strings } from '../../ui/header-strings.ts'

const MoreMenu = lazyComponent(() => import('./MoreMenu.tsx'), 'MoreMenu')
const preload = {
  library: () => import('../drawers/LibraryDrawer.tsx'),
  share: () => import('../../features/share/SharePanel.tsx'),
}
const MainLectureMenu = lazyComponent(
  () => import('../../features/lecture/playback/LectureMenu.tsx'),
  'MainLectureMenu',
)
const RunSwitcher = lazyComponent(() => import('../../features/lesson/counterfactual/RunSwitcher.tsx'), 'RunSwitcher')

export function Header({ title, chapter }: { title: string; chapter: string }) {
  const isInLecture = useLecturePosition(({ lecture }) => lecture !== null)
  return (
    <header className="page-header flex items-center gap-3 border-b border-line px-4 laptop:px-6">
      <Logo />
      <p className="hidden truncate text-18 font-bold laptop:block">{strings.faultline()}</p>
      <span className="mx-1 hidden h-5 border-s border-line laptop:block" />
      <h1 className="text-18 font-bold laptop:truncate max-laptop:line-clamp-2 max-laptop:leading-tight">
        {translate(title)}
      </h1>
      <ExternalContentBadge />
      <RunSwitcher />
      {isInLecture ? (
        <MainLectureMenu className="laptop:flex-1 max-laptop:shrink-0 max-laptop:[fieldset~&]:shrink" />
      ) : (
        <p className="min-w-0 flex-1 truncate text-14 text-muted max-laptop:invisible">
          <ChapterLink chapter={chapter} />
        </p>
      )}
      {/* The buttons have minimum widths, so that they do not shift when the web font loads. */}
      <nav aria-label={strings.page()} className="ms-auto flex shrink-0 items-center gap-1">
        <DrawerButton id="library" title={strings.library()} />
        <DrawerButton id="share" title={strings.share()} />
        <MoreButton />
        <PresentButton />
      </nav>
    </header>
  )
}

/** Links a numbered chapter to its essay. Any other chapter, such as the workshop, is plain text. */
function ChapterLink({ chapter }: { chapter: string }) {
  const number = /^\d+(?= · )/.exec(chapter)?.[0]
  if (number === undefined) return translate(chapter)
  return (
    <a
      href={`?essay=${number}`}
      title={strings.readEssay()}
      className="underline decoration-line underline-offset-4 -outline-offset-2 hover:text-ink hover:decoration-ink"
    >
      {strings.chapter({ chapter: translate(chapter) })}
    </a>
  )
}

function PresentButton() {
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

/** Header button that toggles a drawer. Hidden on phones, where `MoreMenu` lists the drawer. */
function DrawerButton({ id, title }: { id: 'library' | 'share'; title: string }) {
  const isOpen = useUiStore((ui) => ui.drawer === id)
  return (
    <Button
      className="min-w-20 text-14 max-laptop:hidden"
      aria-expanded={isOpen}
      onPointerEnter={() => void preload[id]().catch(() => {})}
      onClick={() => useUiStore.getState().openDrawer(isOpen ? null : id)}
    >
      {title}
    </Button>
  )
}

function MoreButton() {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  return (
    <>
      <Button
        ref={button}
        className="text-14 laptop:min-w-18"
        aria-label={strings.more()}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onPointerEnter={MoreMenu.load}
        onClick={() => setOpen(true)}
      >
        <span className="max-laptop:hidden">{strings.more()}</span>
        <span className="laptop:hidden">
          <Icon name="more" />
        </span>
      </Button>
      {isOpen && <MoreMenu button={button} onClose={() => setOpen(false)} />}
    </>
  )
}

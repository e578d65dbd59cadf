import { useLecturePosition } from '../../ui/state/lecture-position.ts'
import { lazyComponent } from '../../ui/components/lazy-component.tsx'
import { useWorkspace } from '../../ui/state/usePlayer.ts'

const FromLink = lazyComponent(() => import('./FromLink.tsx'), 'FromLink')

/** Beside a title: whose words are said in the page's voice, where they may be a stranger's. `isAlone`: nothing is said of the lecture apart. */
export function ExternalContentBadge({ isAlone = false }: { isAlone?: boolean }) {
  const { hasCustomText: hasSentWords } = useWorkspace()
  const isInLecture = useLecturePosition(({ lecture }) => lecture !== null)
  return (hasSentWords === true || isInLecture) && <FromLink {...(!isAlone && { of: 'run' })} />
}

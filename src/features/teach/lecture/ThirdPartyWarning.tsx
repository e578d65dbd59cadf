import { useLecturePosition } from '#ui/state/lecture-position.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { useWorkspace } from '#ui/state/usePlayer.ts'

const SharedContentLabel = lazyComponent(() => import('./SharedContentLabel.tsx'), 'SharedContentLabel')

/** Warns that the run's text came from a shared link. With `isAlone`, also warns if the lecture did. */
export function ThirdPartyWarning({ isAlone = false }: { isAlone?: boolean }) {
  const { shareLinkHasCustomText, origin } = useWorkspace()
  const isInLecture = useLecturePosition(({ lecture }) => lecture !== null)
  return (
    (shareLinkHasCustomText === true || origin.challenge !== undefined || isInLecture) && (
      <SharedContentLabel {...(!isAlone && { only: 'run' })} />
    )
  )
}

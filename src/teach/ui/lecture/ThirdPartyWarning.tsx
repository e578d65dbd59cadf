import { useLecturePosition } from '#visualizer/player/ui/state/lecture-position.ts'
import { lazyComponent } from '#visualizer/base/ui/components/lazy-component.tsx'
import { usePlayer, useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'

const SharedContentLabel = lazyComponent(() => import('./SharedContentLabel.tsx'), 'SharedContentLabel')

/** Warns that the run's text came from a shared link or a module. With `isAlone`, also warns if the lecture did. */
export function ThirdPartyWarning({ isAlone = false }: { isAlone?: boolean }) {
  const { shareLinkHasCustomText, origin } = useWorkspace()
  const isInLecture = useLecturePosition(({ lecture }) => lecture !== null)
  const { module } = usePlayer().run().plan.protocol
  return (
    (module !== undefined || shareLinkHasCustomText === true || origin.challenge !== undefined || isInLecture) && (
      <SharedContentLabel {...(!isAlone && { only: 'run' })} />
    )
  )
}

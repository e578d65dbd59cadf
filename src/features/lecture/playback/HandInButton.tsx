import { useLayoutEffect } from 'react'
import { Button } from '../../../ui/components/Button.tsx'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { useExerciseKind } from '../../../ui/state/useExerciseKind.ts'
import { useWorkspace } from '../../../ui/state/usePlayer.ts'
import { switchToRun } from '../../lesson/counterfactual/run-without-edits.ts'
import { findEditedGoalAttemptIndex } from '../../lesson/goal-attempt.ts'
import './exercise-layout.css'

/** Opens the hand-in form from the title bar, which no panel covers. Also sets `data-exercise` for the page layout. */
export function HandInButton() {
  const workspace = useWorkspace()
  const kind = useExerciseKind()
  const isOpen = useUiStore(({ drawer }) => drawer === 'handIn')
  useLayoutEffect(() => {
    if (!kind) return undefined
    document.documentElement.setAttribute('data-exercise', kind)
    return () => document.documentElement.removeAttribute('data-exercise')
  }, [kind])
  const open = () => {
    const { player } = workspace
    const attempt = findEditedGoalAttemptIndex(workspace)
    player.pause()
    player.compare(null)
    if (attempt >= 0 && attempt !== player.getState().shown) switchToRun(player, attempt)
    useUiStore.getState().openDrawer('handIn')
  }
  return (
    kind && (
      <Button variant="filled" className="order-last text-14" aria-expanded={isOpen} onClick={open}>
        Hand in
      </Button>
    )
  )
}

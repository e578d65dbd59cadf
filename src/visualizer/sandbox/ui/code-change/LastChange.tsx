import { useState } from 'react'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { getAppliedCodeItem } from '#visualizer/player/ui/state/code-editor.ts'
import { usePlayer, useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { listAppliedCode } from './storage.ts'
import './change.css'

/** The row above the original's pseudocode, which offers the change that the user applied last. */
export function LastChange() {
  const workspace = useWorkspace()
  const { id } = usePlayer().run().plan.protocol
  const [latest, setLatest] = useState(() => listAppliedCode(id).at(0))
  if (!latest) return null

  const run = async () => (await import('./apply.ts')).applyStoredChange(workspace, latest)
  const discard = () => {
    getAppliedCodeItem(id).write(undefined)
    setLatest(undefined)
  }

  return (
    <div className="code-bar">
      <Button className="underline" onClick={() => void run()}>
        Run your last change
      </Button>
      <Button onClick={discard}>Discard it</Button>
    </div>
  )
}

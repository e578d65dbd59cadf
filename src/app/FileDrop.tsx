import { useEffect, useState } from 'react'
import { lazyComponent } from '../ui/components/lazy-component.tsx'
import { usePlayer, useOpener } from '../ui/state/usePlayer.ts'
import { CloseContext } from '../ui/components/error-boundary/ErrorBoundary.tsx'
import { closeTrace, useOpenTrace } from '../features/trace-viewer/trace-store.ts'
import { closeHistories, useHistoryChecker } from '../features/history-checker/store.ts'
import { strings } from '../features/history-checker/strings.ts'
import { openFiles } from './open-files.ts'
import { useStableCallback } from '../ui/hooks/useStableCallback.ts'

const CheckView = lazyComponent(() => import('../features/history-checker/HistoryChecker.tsx'), 'HistoryChecker')
const TraceView = lazyComponent(() => import('../features/trace-viewer/TraceView.tsx'), 'TraceView')

/** Waits for a file to be dropped anywhere on the page, and shows what is known of a history over the page. */
export function FileDrop() {
  const player = usePlayer()
  const isOpen = useHistoryChecker(({ opened }) => opened !== null)
  const isTraced = useOpenTrace(({ open }) => open !== null)
  const opener = useOpener()
  const isDragging = useDroppedFiles(useStableCallback((files) => void openFiles(files, opener)))
  useEffect(() => {
    if (isOpen || isTraced) player.pause()
  }, [isOpen, isTraced, player])

  return (
    <>
      {isOpen && (
        <CloseContext value={closeHistories}>
          <CheckView />
        </CloseContext>
      )}
      {isTraced && (
        <CloseContext value={closeTrace}>
          <TraceView />
        </CloseContext>
      )}
      {isDragging && <DropHere />}
    </>
  )
}

const holdsFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true

/** Whether a file is being dragged over the page now. What is no file is left to whoever drags it. */
function useDroppedFiles(take: (files: readonly File[]) => void): boolean {
  const [isDragging, setDragging] = useState(false)
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const over = (event: DragEvent) => {
      if (!holdsFiles(event)) return
      event.preventDefault()
      setDragging(true)
    }
    const drop = (event: DragEvent) => {
      setDragging(false)
      // Some places take files themselves.
      if (!holdsFiles(event) || event.defaultPrevented) return
      event.preventDefault()
      const files = [...(event.dataTransfer?.files ?? [])]
      if (files.length > 0) take(files)
    }
    const leave = (event: DragEvent) => {
      if (event.relatedTarget === null) setDragging(false)
    }
    addEventListener('dragenter', over, { signal })
    addEventListener('dragover', over, { signal })
    addEventListener('dragleave', leave, { signal })
    addEventListener('drop', drop, { signal })
    return () => controller.abort()
  }, [take])
  return isDragging
}

function DropHere() {
  return (
    // A popover lies over the library, too.
    <div
      popover="manual"
      ref={(frame) => frame?.showPopover()}
      className="pointer-events-none h-full w-full bg-bg/80 p-4 text-ink"
    >
      <div className="flex h-full w-full items-center justify-center rounded-card border-[3px] border-dashed border-ink">
        <div className="max-w-2xl rounded-card bg-bg p-8 text-center">
          <p className="text-28 font-bold">{strings.dropHere()}</p>
          <p className="mt-1 text-18 text-balance text-muted">{strings.supportedFormats()}</p>
        </div>
      </div>
    </div>
  )
}

import { useEffect, useState } from 'react'
import { loadStateTables } from '#content/protocol-displays.ts'
import type { StateTableDefinition } from '#core/engine/protocol/state-tables.ts'
import { markPagePartLoading } from '#ui/browser/page-ready-marker.ts'
import { useThrowToBoundary } from '#ui/components/ErrorBoundary.tsx'
import { usePlayer } from '#ui/state/usePlayer.ts'

interface Loaded {
  readonly id: string
  /** `undefined` for a user's program. */
  readonly definition: StateTableDefinition | undefined
}

/** Loads the state tables of the shown run's protocol. Returns `undefined` until they have loaded. */
export function useTableDefinition(): Loaded | undefined {
  const { id, source } = usePlayer().run().plan.protocol
  const [loaded, setLoaded] = useState<Loaded>()
  const onError = useThrowToBoundary()
  useEffect(() => {
    if (source) return undefined
    let isCurrent = true
    void loadStateTables(id)
      .then((definition) => isCurrent && setLoaded({ id, definition }), onError)
      .finally(markPagePartLoading())
    return () => void (isCurrent = false)
  }, [id, source, onError])
  if (source) return { id, definition: undefined }
  return loaded?.id === id ? loaded : undefined
}

import type { ReactNode } from 'react'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { openExplore, WIDE_SCREEN_QUERY } from '#ui/state/actions/inspector.ts'
import { usePlayer, usePlayerState } from '#ui/state/usePlayer.ts'
import { sendSandboxRequest } from './requests.ts'
import { useAlgorithmSandbox, useSandboxRequests } from './useAlgorithmSandbox.ts'

/** The toolbar buttons that send a sandbox's requests with one click. The first is the main one. */
export function SandboxRequestButtons({ withoutRequests }: { withoutRequests: ReactNode }) {
  const player = usePlayer()
  usePlayerState()
  const requests = useSandboxRequests()
  const exploreLabel = useAlgorithmSandbox()?.exploration?.label
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  if (requests.length === 0)
    return (
      <>
        {withoutRequests}
        {exploreLabel && isWide && (
          <button type="button" className="tool tool-request" onClick={() => openExplore()}>
            {exploreLabel}
          </button>
        )}
      </>
    )
  return requests.map((request, index) => (
    <button
      key={request.label}
      type="button"
      className="tool tool-request"
      aria-keyshortcuts={index === 0 ? 'w' : undefined}
      onClick={() => sendSandboxRequest(player, request)}
    >
      {request.label}
    </button>
  ))
}

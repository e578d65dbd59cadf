import type { ReactNode } from 'react'
import { usePlayer, usePlayerState } from '../../../ui/state/usePlayer.ts'
import { sendSandboxRequest } from './requests.ts'
import { useSandboxRequests } from './useAlgorithmSandbox.ts'

/** The toolbar buttons that send a sandbox's requests with one click. The first is the main one. */
export function SandboxRequestButtons({ withoutRequests }: { withoutRequests: ReactNode }) {
  const player = usePlayer()
  usePlayerState()
  const requests = useSandboxRequests()
  if (requests.length === 0) return withoutRequests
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

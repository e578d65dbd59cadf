import { Icon } from '../../../ui/components/Icon.tsx'
import { usePlayer, usePlayerState } from '../../../ui/state/usePlayer.ts'
import { sendSandboxRequest } from './requests.ts'
import { useSandboxRequests } from './useAlgorithmSandbox.ts'

/** The toolbar buttons that send a sandbox's requests with one click. A phone has room only for the first. */
export function SandboxRequestButtons() {
  const player = usePlayer()
  usePlayerState()
  const requests = useSandboxRequests()
  return requests.map((request, index) => (
    <button
      key={request.label}
      type="button"
      className={index === 0 ? 'tool tool-request' : 'tool max-laptop:hidden!'}
      aria-keyshortcuts={index === 0 ? 'w' : undefined}
      onClick={() => sendSandboxRequest(player, request)}
    >
      {/* On a phone, a second word takes the icon's place. */}
      {index === 0 && request.restartsRun !== 'withNewSeed' && (
        <Icon name="plus" className={request.label.includes(' ') ? 'max-laptop:hidden' : ''} />
      )}
      {request.label}
    </button>
  ))
}

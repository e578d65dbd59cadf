import { createRoot } from 'react-dom/client'
import { loadCode } from '#content/changeable-registry.ts'
import { loadProtocolById } from '#content/protocol-registry.ts'
import { OutdatedChangeError } from '#core/code-change/error.ts'
import type { CodeChange } from '#core/engine/scenario/schema.ts'
import { Button } from '#ui/components/Button.tsx'
import { DifferenceDialog, loadDifference, type PartDifference } from './Difference.tsx'
import { approveCode, getCodeId, isCodeApproved } from './storage.ts'
import '#ui/theme.css'

/** The open questions by code id. A lecture loads the same change several times at once. */
const pending = new Map<string, Promise<void>>()

/** Shows a change that the user has not written or approved. Rejects with an `AbortError` unless the user agrees to run it. */
export function askForConsent(protocolId: string, change: CodeChange): Promise<void> {
  const codeId = getCodeId(protocolId, change)
  const question = pending.get(codeId) ?? ask(protocolId, change, codeId).finally(() => pending.delete(codeId))
  pending.set(codeId, question)
  return question
}

async function ask(protocolId: string, change: CodeChange, codeId: string): Promise<void> {
  const outdated = await findOutdatedParts(protocolId, change)
  if (!outdated && isCodeApproved(codeId)) return

  const { title } = await loadProtocolById(protocolId)
  const parts = outdated ?? (await loadDifference(protocolId, change))

  // The first page opens its link before the app is rendered, so the dialog has its own root.
  const host = document.body.appendChild(document.createElement('div'))
  const root = createRoot(host)
  const agrees = await new Promise<boolean>((resolve) => {
    const Dialog = outdated ? OutdatedDialog : ConsentDialog
    root.render(<Dialog algorithm={title} parts={parts} onAnswer={resolve} />)
  })
  root.unmount()
  host.remove()

  if (!agrees) throw new DOMException('The user has not agreed to run the change.', 'AbortError')
  approveCode(codeId)
}

async function findOutdatedParts(protocol: string, codeChange: CodeChange) {
  try {
    await loadCode({ protocol, codeChange })
    return undefined
  } catch (error) {
    if (error instanceof OutdatedChangeError) return error.parts
    throw error
  }
}

interface DialogProps {
  readonly algorithm: string
  readonly parts: readonly PartDifference[]
  readonly onAnswer: (agrees: boolean) => void
}

const ConsentDialog = ({ algorithm, parts, onAnswer }: DialogProps) => (
  <DifferenceDialog
    title={`Run this change of ${algorithm}?`}
    parts={parts}
    onClose={() => onAnswer(false)}
    buttons={
      <>
        <Button onClick={() => onAnswer(false)}>Cancel</Button>
        <Button variant="filled" onClick={() => onAnswer(true)}>
          Run the change
        </Button>
      </>
    }
  >
    <p>
      This link or file changes the algorithm’s code. It removes the lines marked −, and adds the lines marked +. The
      code runs only in the simulator, and cannot access this page or your data.
    </p>
  </DifferenceDialog>
)

const OutdatedDialog = ({ algorithm, parts, onAnswer }: DialogProps) => (
  <DifferenceDialog
    title={`This change was written for another version of ${algorithm}`}
    parts={parts}
    onClose={() => onAnswer(false)}
    buttons={
      <Button variant="filled" onClick={() => onAnswer(false)}>
        Close
      </Button>
    }
  >
    <p>
      The original of these parts has changed since, so the change cannot run. The lines marked − are only in today’s
      original, and the lines marked + are only in the change. To try it, make it again with <b>Edit code</b>.
    </p>
  </DifferenceDialog>
)

import { Button } from '#ui/components/Button.tsx'
import { useUiStore } from '#ui/state/ui-store.ts'

/** Starts a presentation. Hidden on phones, where the Tools menu has this entry. */
export function PresentButton() {
  return (
    <Button
      className="present-button min-w-19 text-14 max-laptop:hidden"
      onClick={({ currentTarget }) => {
        // Blur, so that Space controls playback instead of pressing this button again.
        currentTarget.blur()
        useUiStore.setState({ isPresenting: true, drawer: null })
      }}
    >
      Present
    </Button>
  )
}

import { translate } from '../../../lib/i18n.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { hasFixApplied } from '../../../ui/state/variant-runs.ts'
import { strings } from './strings.ts'

/** On the stage of a run that has the fix and is shown alone: it looks like the story, and ends otherwise. */
export function WithTheFix() {
  const work = useWorkspace()
  const { beside } = usePlayerState()
  const fix = work.origin.variants?.find(({ id }) => id === 'fixed')
  if (beside || !fix || !hasFixApplied(work.player.run(), work)) return null
  return (
    <p className="pointer-events-none absolute start-4 top-3 max-w-2/3 text-16 leading-tight font-bold max-tablet:inset-x-4 max-tablet:top-1 max-tablet:max-w-none max-tablet:truncate max-tablet:text-14 laptop:start-6">
      {strings.withTheFix({ fix: translate(fix.title) })}
    </p>
  )
}

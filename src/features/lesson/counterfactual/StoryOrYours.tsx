import { getUserEdits } from '../../../core/engine/user-edits.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { hasFixApplied } from '../../../ui/state/variant-runs.ts'
import { placesIn, showAt, showStory } from './story.ts'
import { strings } from './strings.ts'

const openRuns = () => useUi.getState().openDrawer('runs')

/** The run as it is told and what has become of it, at the same moment; pressed again, all runs. Nothing where there is only the story. */
export function StoryOrYours() {
  const work = useWorkspace()
  const { player } = work
  const { runs, shown, beside } = usePlayerState()
  const { story, other } = placesIn(work)
  const isStory = story === shown
  const run = runs[other ?? -1]?.run
  if (other === undefined || !run || beside) return null
  const acts = getUserEdits(run.plan)
  const name =
    acts.length === 0 && hasFixApplied(run, work)
      ? strings.fix
      : acts.length > 0 && acts.every(({ intervention: line }) => work.sharedScript?.includes(line))
        ? strings.sentRun
        : strings.yours
  return (
    <fieldset className="flex shrink-0 items-center rounded-card border border-line">
      <legend className="sr-only">{strings.whichRun()}</legend>
      <Button
        variant={isStory ? 'filled' : 'quiet'}
        className="text-14"
        aria-pressed={isStory}
        onClick={() => (isStory ? openRuns() : showStory(work))}
      >
        {strings.story()}
      </Button>
      <Button
        variant={isStory ? 'quiet' : 'filled'}
        className="text-14"
        aria-pressed={!isStory}
        onClick={() => (isStory ? showAt(player, other) : openRuns())}
      >
        {name()}
      </Button>
      <Button variant="bare" aria-label={strings.allRuns()} onClick={openRuns}>
        <Icon name="chevron" size={16} />
      </Button>
    </fieldset>
  )
}

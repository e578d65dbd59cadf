import { useUiStore, type TimelineViewId } from '../../state/ui-store.ts'
import { usePlayerSelector } from '../../state/usePlayer.ts'

export const timelineViewNames = { lanes: 'Roles', calls: 'History', messages: 'Space-time', charts: 'Charts' }

const views: readonly TimelineViewId[] = ['lanes', 'calls', 'messages', 'charts']

export function TimelineViewSwitch() {
  const timeView = useUiStore((ui) => ui.timeView)
  const showTimeView = useUiStore((ui) => ui.showTimeView)
  const hasClients = usePlayerSelector((player) => player.run().plan.nodes.some(({ client }) => client))
  // A main figure is on screen already.
  const hasDiagram = usePlayerSelector((player) => Boolean(player.run().plan.scenario.stage?.diagram))
  const isUseful = { lanes: true, calls: hasClients, messages: !hasDiagram, charts: true }
  return (
    <fieldset aria-label="Timeline views" className="timeline-views">
      {views
        .filter((id) => isUseful[id] || id === timeView)
        .map((id) => (
          <button key={id} type="button" aria-pressed={id === timeView} onClick={() => showTimeView(id)}>
            {timelineViewNames[id]}
          </button>
        ))}
    </fieldset>
  )
}

/** Opens `view`, or returns to the lanes if it is already open. */
export function toggleTimelineView(view: TimelineViewId): void {
  const { timeView, showTimeView } = useUiStore.getState()
  showTimeView(timeView === view ? 'lanes' : view)
}

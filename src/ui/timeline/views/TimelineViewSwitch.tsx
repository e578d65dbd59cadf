import { useUiStore, type TimelineViewId } from '../../state/ui-store.ts'
import { strings } from './strings.ts'

const views: readonly { readonly id: TimelineViewId; readonly title: () => string }[] = [
  { id: 'lanes', title: strings.lanes },
  { id: 'calls', title: strings.calls },
  { id: 'messages', title: strings.messages },
  { id: 'charts', title: strings.charts },
]

export function TimelineViewSwitch() {
  const timeView = useUiStore((ui) => ui.timeView)
  const showTimeView = useUiStore((ui) => ui.showTimeView)
  return (
    <fieldset aria-label={strings.views()} className="timeline-views">
      {views.map(({ id, title }) => (
        <button key={id} type="button" aria-pressed={id === timeView} onClick={() => showTimeView(id)}>
          {title()}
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

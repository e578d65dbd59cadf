import { useUi, type TimeView } from '../../state/ui-store.ts'
import { strings } from './strings.ts'

const views: readonly { readonly id: TimeView; readonly title: () => string }[] = [
  { id: 'lanes', title: strings.lanes },
  { id: 'calls', title: strings.calls },
  { id: 'messages', title: strings.messages },
  { id: 'charts', title: strings.charts },
]

/** The same time as lanes, as bars of calls, as messages from node to node, or as charts. */
export function ViewSwitch() {
  const timeView = useUi((ui) => ui.timeView)
  const showTime = useUi((ui) => ui.showTimeView)
  return (
    <fieldset aria-label={strings.views()} className="timeline-views">
      {views.map(({ id, title }) => (
        <button key={id} type="button" aria-pressed={id === timeView} onClick={() => showTime(id)}>
          {title()}
        </button>
      ))}
    </fieldset>
  )
}

/** Opens a view of the run's time; where it is open, the lanes come back. */
export function toggleView(view: TimeView): void {
  const { timeView, showTimeView: showTime } = useUi.getState()
  showTime(timeView === view ? 'lanes' : view)
}

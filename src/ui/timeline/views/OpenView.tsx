import { useRef, type ReactNode } from 'react'
import { Button } from '../../components/Button.tsx'
import { Icon } from '../../components/Icon.tsx'
import { lazyComponent } from '../../components/lazy-component.tsx'
import { useDismiss } from '../../hooks/useDismiss.ts'
import { useUi, type TimeView } from '../../state/ui-store.ts'
import { ViewSwitch } from './ViewSwitch.tsx'
import { strings } from './strings.ts'
import './views.css'

const HistoryView = lazyComponent(() => import('../history/HistoryView.tsx'), 'HistoryView')
const SpaceTimeView = lazyComponent(() => import('../spacetime/SpaceTimeView.tsx'), 'SpaceTimeView')
const ChartsView = lazyComponent(() => import('../charts/ChartsView.tsx'), 'ChartsView')

type Open = Exclude<TimeView, 'lanes'>

/** `isWhole`: all of the time at once, as on the lanes. */
const panes: Readonly<Record<Open, (isWhole: boolean) => ReactNode>> = {
  calls: (isWhole) => <HistoryView isWhole={isWhole} />,
  messages: (isWhole) => <SpaceTimeView isWhole={isWhole} />,
  charts: () => <ChartsView />,
}

/** In the place of the lanes, on their axis. */
export function ViewInPlace({ view }: { view: Open }) {
  const showTime = useUi((ui) => ui.showTimeView)
  return (
    <div className="timeline-view">
      {panes[view](true)}
      <Button
        variant="bare"
        className="timeline-enlarge"
        aria-label={strings.enlarge()}
        title={strings.enlarge()}
        onClick={() => showTime(view, true)}
      >
        <Icon name="outside" size={18} />
      </Button>
    </div>
  )
}

/** Over the stage, for a whole room to read; the lanes stay below it. */
export function ViewInFull({ view }: { view: Open }) {
  const showTime = useUi((ui) => ui.showTimeView)
  const box = useRef<HTMLDivElement>(null)
  const close = () => showTime('lanes')
  useDismiss(box, true, close, true)
  return (
    <div ref={box} className="timeline-full">
      <div className="flex items-center justify-between ps-6 pe-3">
        <h2 className="text-18 font-semibold max-laptop:sr-only">{strings[view]()}</h2>
        <div className="laptop:hidden">
          <ViewSwitch />
        </div>
        <Button variant="bare" aria-label={strings.close()} onClick={close}>
          <Icon name="close" />
        </Button>
      </div>
      {panes[view](false)}
    </div>
  )
}

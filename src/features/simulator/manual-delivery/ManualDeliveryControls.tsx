import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { useIsDeliveryManual } from '../../../ui/state/selectors/delivery-mode.ts'

const ManualDeliveryBar = lazyComponent(() => import('./ManualDeliveryBar.tsx'), 'ManualDeliveryBar')

/** Loads the keys and the bar of manual delivery while it is on. Must come before the graph. */
export const ManualDeliveryControls = () => useIsDeliveryManual() && <ManualDeliveryBar />

import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { GoalInspectorSection } from '../../lesson/GoalStatusBar.tsx'
import { Collapsible } from '../../../ui/components/Collapsible.tsx'
import { CrashCombinationsView } from './CrashCombinationsView.tsx'
import { CounterfactualTable } from './CounterfactualTable.tsx'
import { PerEditCounterfactualList } from './PerEditCounterfactualList.tsx'
import { RecentEventList } from './SeekableEventList.tsx'
import { GuaranteeStatusList } from './GuaranteeStatusList.tsx'
import { ClientResponseList } from './ClientResponseList.tsx'
import { RunEndSummaryView } from './RunEndSummaryView.tsx'
import { WritesByReplicaSection } from './WritesByReplicaSection.tsx'
import { RelatedRecordingsSection } from '../../recording/RecordingLinks.tsx'

const InFlightMessageList = lazyComponent(() => import('./InFlightMessageList.tsx'), 'InFlightMessageList')
const MetricsTable = lazyComponent(() => import('./MetricsTable.tsx'), 'MetricsTable')

export function RunResultsTab() {
  return (
    <>
      <GoalInspectorSection />
      <CrashCombinationsView />
      <CounterfactualTable />
      <PerEditCounterfactualList />
      <RunEndSummaryView />
      <ClientResponseList />
      <WritesByReplicaSection />
      <GuaranteeStatusList />
      <RelatedRecordingsSection />
      <Collapsible id="inFlight" title="Messages in flight">
        <InFlightMessageList />
      </Collapsible>
      <Collapsible id="metrics" title="Metrics so far">
        <MetricsTable />
      </Collapsible>
      <Collapsible id="recentEvents" title="Event log">
        <RecentEventList />
      </Collapsible>
    </>
  )
}

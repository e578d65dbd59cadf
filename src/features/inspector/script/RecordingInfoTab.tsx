import { Link } from 'wouter'
import { recordingCatalog } from '../../../content/recording-catalog.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import { translate } from '../../../lib/i18n.ts'
import { TitledSection } from '../../../ui/components/TitledSection.tsx'
import { getRecordingReadOnlyReason } from '../../../ui/state/read-only-recording.ts'
import { useWorkspace } from '../../../ui/state/usePlayer.ts'
import { describeIntervention } from '../../../view-model/scene/intervention-labels.ts'
import { RecordingLinks } from '../../recording/RecordingLinks.tsx'
import { strings } from '../../recording/strings.ts'
import { SeekableEventList } from '../evidence/SeekableEventList.tsx'
import { getShownRunSource } from '../../../ui/state/workspace.ts'
import { withNbspAroundOperators } from '../../../ui/browser/non-breaking-spaces.ts'

/** Replaces the Setup tab for a recording: its origin, its faults and, for a built-in one, its relatives. */
export function RecordingInfoTab() {
  const workspace = useWorkspace()
  const { origin, isPreset } = getShownRunSource(workspace)
  const { plan } = workspace.player.run()
  const builtIn = recordingCatalog.find(({ id }) => isPreset && id === origin.id)
  const faults = plan.script.map((intervention, index) => ({
    key: String(index),
    at: msToMicros(intervention.atMs),
    text: describeIntervention(intervention, plan),
  }))
  return (
    <>
      <h2 className="text-18 font-bold wrap-anywhere">
        {strings.source({ source: String(origin.recording?.['source']) })}
      </h2>
      <div className="mt-2 mb-6 space-y-2 text-14">
        <p>{strings.whatIsReal()}</p>
        <p>{getRecordingReadOnlyReason()}</p>
        {builtIn && (
          <Link href="/algorithms/raft/" className="site-link">
            {strings.simulate()}
          </Link>
        )}
      </div>
      {origin.lesson && (
        <TitledSection title={strings.whatToLookFor()}>
          <p className="text-14">{withNbspAroundOperators(translate(origin.lesson.principle))}</p>
        </TitledSection>
      )}
      <TitledSection title={strings.faults()}>
        {faults.length > 0 ? <SeekableEventList moments={faults} /> : <p className="text-14">{strings.noFaults()}</p>}
      </TitledSection>
      {builtIn && (
        <TitledSection title={strings.otherRecordings()}>
          <RecordingLinks recordings={recordingCatalog.filter((entry) => entry !== builtIn)} />
        </TitledSection>
      )}
    </>
  )
}

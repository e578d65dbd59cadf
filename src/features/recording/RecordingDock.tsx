import { Icon } from '../../ui/components/Icon.tsx'
import { openInspector } from '../../ui/state/inspector-actions.ts'
import { getRecordingReadOnlyReason } from '../../ui/state/read-only-recording.ts'
import '../../ui/stage/tools/tools.css'

/** Replaces the fault tools below the graph, and says why there are none. */
export const RecordingDock = () => (
  <div className="page-tools">
    <button
      type="button"
      className="flex min-h-11 items-center gap-2 rounded-card px-2 text-start text-13 leading-tight hover:bg-panel laptop:text-14"
      onClick={() => openInspector('script')}
    >
      <Icon name="history" size={20} className="shrink-0" />
      {getRecordingReadOnlyReason()}
    </button>
  </div>
)

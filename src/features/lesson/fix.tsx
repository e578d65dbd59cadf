import { use } from 'react'
import type { RunEntry } from '../../runtime/player/run-list.ts'
import { translate } from '../../lib/i18n.ts'
import { isFixedVersion, getFixedRun, compareWithVariant } from '../../ui/state/variant-runs.ts'
import { OpenerContext, usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { showLogs, useLogs } from '../log-view/show.ts'
import { strings as logsSay } from '../log-view/strings.ts'
import { strings as transportSays } from '../../ui/timeline/transport/strings.ts'
import { Button } from '../../ui/components/Button.tsx'
import { strings } from './strings.ts'

interface Fix {
  readonly title: string
  /** Puts the same run with the fix beside this one; within another page there is no place for two. */
  readonly see: (() => void) | undefined
}

/** Undefined where there is none for this run. */
export function useFix(): Fix | undefined {
  const work = useWorkspace()
  const { beside } = usePlayerState()
  const isWhole = use(OpenerContext) !== null
  const run = work.player.run()
  const logs = useLogs()
  // Who has read them by the clock is shown them in the order of causes.
  if (work.origin.logs && logs !== null && logs !== 'cause') {
    return { title: logsSay.byCause(), see: () => showLogs(work.player, 'cause') }
  }
  const fix = work.origin.variants?.find(({ id }) => id === 'fixed')
  if (!fix || beside || !getFixedRun(run, work)) return undefined
  return { title: translate(fix.title), see: isWhole ? () => seeFix(work) : undefined }
}

/** Beside the run that is shown. */
function seeFix(work: Workspace): void {
  const there = fixBeside(work)
  if (there >= 0) work.player.compare(there)
  else addFix(work)
}

/** The place of the same run with the fix among all; -1: nobody has asked for it. */
export function fixBeside({ player, origin, isPreset }: Workspace): number {
  const run = player.run()
  const isIt = (entry: RunEntry) => !entry.isHidden && isFixedVersion(run, entry.run, { origin, isPreset })
  return player.getState().runs.findIndex(isIt)
}

export function addFix(work: Workspace): void {
  const fix = work.origin.variants?.find(({ id }) => id === 'fixed')
  if (fix) compareWithVariant(work, fix, transportSays.withFix())
}

/** Beside a broken promise. */
export function SeeTheFix() {
  const fix = useFix()
  if (!fix?.see) return null
  return (
    <Button variant="filled" className="rounded-pill" title={fix.title} onClick={fix.see}>
      {strings.seeTheFix()}
    </Button>
  )
}

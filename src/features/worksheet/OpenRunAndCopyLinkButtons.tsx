import type { WorksheetSolution } from '../../practice/cases/case-kind.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { copyPageLink } from '../case-figure/copy-page-link.ts'
import { useOpenPracticeRun } from '../case-figure/useOpenPracticeRun.ts'
import { getWorksheetUrlPath, MAX_WORKSHEET_CHARS } from './case-link.ts'
import { writeWorksheetToUrl } from './useWorksheetInUrl.ts'
import { useWorksheet } from './worksheet-store.ts'

/** The buttons "Open as a run" and "Copy link". If the case has no run, the first one says why. */
export function OpenRunAndCopyLinkButtons({
  solution,
  className,
}: {
  solution: WorksheetSolution | undefined
  className: string
}) {
  const { text, valid, error, view } = useWorksheet()
  const openRun = useOpenPracticeRun()
  const openAsRun = () => {
    const scenario = solution && valid?.editor.toScenario?.(valid.parsed, solution, view)
    if (typeof scenario !== 'object') return useWorksheet.setState({ message: scenario })
    writeWorksheetToUrl()
    openRun(scenario, 'Back to the worksheet')
  }
  return (
    <div className={`flex flex-wrap gap-1 text-14 ${className}`}>
      {valid && 'toScenario' in valid.editor && (
        <Button disabled={!solution || error !== undefined} onClick={openAsRun}>
          <Icon name="play" size={16} />
          Open as a run
        </Button>
      )}
      <Button disabled={text.length > MAX_WORKSHEET_CHARS} onClick={() => void copyPageLink(getWorksheetUrlPath(text))}>
        <Icon name="copy" size={16} />
        Copy link
      </Button>
    </div>
  )
}

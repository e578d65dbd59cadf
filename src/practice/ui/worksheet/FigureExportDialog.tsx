import { useState } from 'react'
import type { WorksheetSolution, WorksheetViewState } from '#practice/cases/case-kind.ts'
import type { EditableWorksheetCase } from '#practice/cases/editor-registry.ts'
import { drawWithinLimit } from '#practice/cases/figure-limit.ts'
import { figureToSvg, figureToTikz } from '#practice/figure/export.ts'
import { copyToClipboard } from '#visualizer/base/ui/browser/clipboard.ts'
import { downloadText, toSafeFileName } from '#visualizer/base/ui/browser/download.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { FullPageDialog } from '#visualizer/base/ui/components/FullPageDialog.tsx'
import { RadioGroup } from '#visualizer/base/ui/components/Select.tsx'
import { resetWorksheetView } from './store.ts'

interface FigureExportDialogProps {
  readonly valid: EditableWorksheetCase
  readonly solution: WorksheetSolution | undefined
  readonly view: WorksheetViewState
  readonly onClose: () => void
}

const formatCm = (points: number): string => ((points * 2.54) / 72).toFixed(1)

/** Previews and saves the same files as `solve --svg` and `solve --tikz`. */
export function FigureExportDialog({ valid, solution, view, onClose }: FigureExportDialogProps) {
  const [content, setContent] = useState<'question' | 'answers'>('question')
  const [status, setStatus] = useState('')
  const hasAnswers = content === 'answers'
  const isReady = !hasAnswers || solution !== undefined
  const figure = drawWithinLimit(valid, hasAnswers ? solution : undefined, {
    layout: 'print',
    view: resetWorksheetView(view),
  })
  const svg = figureToSvg(figure)
  const save = (text: string, extension: string, type: string) =>
    downloadText(toSafeFileName(hasAnswers ? `${valid.id} answers` : valid.id, extension), `${text}\n`, type)
  const copyTikz = async () =>
    setStatus(
      (await copyToClipboard(figureToTikz(figure))) ? 'TikZ code copied.' : 'The browser did not allow copying.',
    )
  return (
    <FullPageDialog
      label="Export figure"
      title="Export figure"
      onClose={onClose}
      actions={
        <Button variant="outline" className="ms-auto" onClick={onClose}>
          Close
        </Button>
      }
    >
      <div className="mx-auto grid w-full max-w-4xl grid-cols-1 gap-3 p-4">
        <div className="flex flex-wrap items-center justify-between gap-2">
          <RadioGroup
            label="Answers"
            options={[
              { id: 'question', title: 'Without answers' },
              { id: 'answers', title: 'With answers' },
            ]}
            value={content}
            onChange={(next) => {
              setContent(next)
              setStatus('')
            }}
          />
          <fieldset className="flex flex-wrap gap-2 text-14" disabled={!isReady || figure.shapes.length === 0}>
            <Button variant="filled" onClick={() => save(svg, 'svg', 'image/svg+xml')}>
              Download SVG
            </Button>
            <Button variant="outline" onClick={() => save(figureToTikz(figure), 'tex', 'application/x-tex')}>
              Download TikZ
            </Button>
            <Button variant="outline" onClick={() => void copyTikz()}>
              Copy TikZ
            </Button>
          </fieldset>
        </div>
        <div className="worksheet-paper">
          <img alt="Preview of the exported figure" src={`data:image/svg+xml,${encodeURIComponent(svg)}`} />
        </div>
        <p className="text-14 text-muted">
          {`Black and white, ${formatCm(figure.width)} × ${formatCm(figure.height)} cm. The TikZ code needs only \\usepackage{tikz}.`}
        </p>
        <output className="font-semibold">
          {isReady ? status || figure.notice : 'The answers are not available yet.'}
        </output>
      </div>
    </FullPageDialog>
  )
}

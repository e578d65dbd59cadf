import { useState } from 'react'
import type { WorksheetSolution, WorksheetViewState } from '../../practice/cases/case-kind.ts'
import type { EditableWorksheetCase } from '../../practice/cases/editor-registry.ts'
import { figureToSvg } from '../../practice/figure/to-svg.ts'
import { figureToTikz } from '../../practice/figure/to-tikz.ts'
import { copyToClipboard } from '../../ui/browser/clipboard.ts'
import { downloadText, toSafeFileName } from '../../ui/browser/download.ts'
import { Button } from '../../ui/components/Button.tsx'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { RadioGroup } from '../../ui/components/Select.tsx'
import { strings } from './strings.ts'
import { resetWorksheetView } from './worksheet-store.ts'

interface FigureExportDialogProps {
  readonly valid: EditableWorksheetCase
  readonly solution: WorksheetSolution | undefined
  readonly view: WorksheetViewState
  readonly onClose: () => void
}

const formatCm = (points: number): string => ((points * 2.54) / 72).toFixed(1)

/** Previews and saves the same files as `solve --svg` and `solve --tikz`. */
export function FigureExportDialog({ valid: { id, kind, parsed }, solution, view, onClose }: FigureExportDialogProps) {
  const [content, setContent] = useState<'question' | 'answers'>('question')
  const [status, setStatus] = useState('')
  const hasAnswers = content === 'answers'
  const isReady = !hasAnswers || solution !== undefined
  const figure = kind.draw(parsed, hasAnswers ? solution : undefined, {
    layout: 'print',
    view: resetWorksheetView(view),
  })
  const svg = figureToSvg(figure)
  const save = (text: string, extension: string, type: string) =>
    downloadText(toSafeFileName(hasAnswers ? `${id} answers` : id, extension), `${text}\n`, type)
  const copyTikz = async () =>
    setStatus((await copyToClipboard(figureToTikz(figure))) ? strings.tikzCopied() : strings.notCopied())
  return (
    <FullPageDialog
      label={strings.exportTitle()}
      title={strings.exportTitle()}
      onClose={onClose}
      actions={
        <Button variant="outline" className="ms-auto" onClick={onClose}>
          {strings.close()}
        </Button>
      }
    >
      <div className="mx-auto grid w-full max-w-4xl grid-cols-1 gap-3 p-4">
        <div className="flex flex-wrap items-center justify-between gap-2">
          <RadioGroup
            label={strings.answers()}
            options={[
              { id: 'question', title: strings.withoutAnswers() },
              { id: 'answers', title: strings.withAnswers() },
            ]}
            value={content}
            onChange={(next) => {
              setContent(next)
              setStatus('')
            }}
          />
          <fieldset className="flex flex-wrap gap-2 text-14" disabled={!isReady}>
            <Button variant="filled" onClick={() => save(svg, 'svg', 'image/svg+xml')}>
              {strings.downloadSvg()}
            </Button>
            <Button variant="outline" onClick={() => save(figureToTikz(figure), 'tex', 'application/x-tex')}>
              {strings.downloadTikz()}
            </Button>
            <Button variant="outline" onClick={() => void copyTikz()}>
              {strings.copyTikz()}
            </Button>
          </fieldset>
        </div>
        <div className="worksheet-paper">
          <img alt={strings.preview()} src={`data:image/svg+xml,${encodeURIComponent(svg)}`} />
        </div>
        <p className="text-14 text-muted">
          {strings.exportSize({ width: formatCm(figure.width), height: formatCm(figure.height), package: '{tikz}' })}
        </p>
        <output className="font-semibold">{isReady ? status : strings.notSolved()}</output>
      </div>
    </FullPageDialog>
  )
}

import { useId } from 'react'
import { Button } from '../../ui/components/Button.tsx'
import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'
import { PageHeading } from '../../ui/components/PageHeading.tsx'
import { exampleHistories } from './examples.ts'
import { HistoryCheckerView } from './HistoryCheckerView.tsx'
import { checkPastedHistory, setPastedHistory, usePastedHistory } from './pasted-history.ts'
import { strings } from './strings.ts'

/** The page that checks a history of client operations for consistency, from pasted text or from files. */
export const HistoryCheckerPage = (heading: { title: string; description: string }) => (
  <div className="site-content">
    <PageHeading {...heading} />
    <div className="grid grid-cols-1 gap-x-10 gap-y-6 laptop:grid-cols-[minmax(0,1fr)_24rem]">
      <HistoryInput />
      <HistoryCheckerView />
      <Formats />
    </div>
  </div>
)

function HistoryInput() {
  const { text, error } = usePastedHistory()
  const errorId = useId()
  return (
    <div className="flex flex-col gap-3">
      <fieldset className="flex min-w-0 flex-wrap gap-2">
        <legend className="pb-1.5 text-14 font-semibold text-muted">{strings.examples()}</legend>
        {Object.entries(exampleHistories).map(([id, example]) => (
          <Button key={id} variant="outline" className="text-14" onClick={() => checkPastedHistory(example.text)}>
            {example.title()}
          </Button>
        ))}
      </fieldset>
      <textarea
        dir="ltr"
        rows={9}
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        aria-label={strings.history()}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : errorId}
        placeholder={strings.placeholder()}
        className="w-full grow rounded-card border-[1.5px] border-border bg-bg p-3 font-mono text-14 placeholder:font-sans placeholder:text-muted aria-invalid:border-lost"
        value={text}
        onChange={({ target }) => setPastedHistory(target.value)}
      />
      {error !== null && (
        <p
          id={errorId}
          role="alert"
          className="border-s-[3px] border-lost bg-lost-soft px-3 py-2 [overflow-wrap:anywhere]"
        >
          {error}
        </p>
      )}
      <div className="flex flex-wrap gap-2">
        <Button variant="filled" onClick={() => checkPastedHistory(text)}>
          {strings.check()}
        </Button>
        <FilePickerButton variant="outline">{strings.openFile()}</FilePickerButton>
      </div>
    </div>
  )
}

const Formats = () => (
  <div className="space-y-3 rounded-card bg-panel p-5 text-14 laptop:col-start-2 laptop:row-start-1">
    <p>{strings.definition()}</p>
    <h2 className="text-16 font-bold">{strings.formats()}</h2>
    <ul className="list-disc space-y-1.5 ps-5">
      <li>{strings.jsonFormat()}</li>
      <li>{strings.jepsenFormat()}</li>
      <li>{strings.otherFormats()}</li>
    </ul>
    <p className="text-muted">{strings.privacy()}</p>
  </div>
)

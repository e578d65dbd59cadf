import { useMemo, useState, useEffect } from 'react'
import { SelectRow, TextField } from '../../ui/components/form-fields.tsx'
import type { HistoryCheckResult } from '../../core/checkers/check-history.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon, ViolationIcon } from '../../ui/components/Icon.tsx'
import { Anomalies } from './Anomalies.tsx'
import { Calls } from './Calls.tsx'
import type { As, Entry, Excerpt } from './examine.ts'
import { excerptOf, show, type Case } from './store.ts'
import { strings } from './texts.ts'
import { Why, WorkloadEvidence } from './Why.tsx'
import { assumedText, headline, initialText, isIsolation, sentence, processText, spanText } from './strings.ts'
import { type Call, modelNames, type InitialValue } from '../../core/checkers/history.ts'
import { parseInitialValue } from '../../core/history-formats/json-values.ts'
import { formatHistoryOp } from '../../view-model/scene/format-requests.ts'

interface CaseViewProps {
  readonly shown: Case
  readonly entry: Entry
  /** What is said of it is not said of the file. */
  readonly isOneOfMany: boolean
}

/** One history: what is said of it, its calls, and why. */
export function CaseView({ shown, entry, isOneOfMany }: CaseViewProps) {
  const { history, judgement, index, as } = shown
  const calls = useMemo(() => new Map(history.calls.map((call) => [call.id, call])), [history])
  const [selected, setSelected] = useState(() => accusedFirst(judgement))
  const [key, setKey] = useState(() => calls.get(selected ?? '')?.key ?? history.calls[0]?.key ?? '')
  const select = (id: string) => {
    setSelected(id)
    setKey(calls.get(id)?.key ?? key)
  }
  const call = selected === undefined ? undefined : calls.get(selected)
  const choosing = { shown, calls, selected, onSelect: select }
  return (
    <>
      <Verdict shown={shown} entry={entry} title={headline(shown, calls)} {...(isOneOfMany && { of: entry.id })} />
      <div className="flex flex-col laptop:min-h-0 laptop:flex-1 laptop:flex-row">
        <div className="flex min-w-0 flex-col laptop:min-h-0 laptop:flex-1">
          <Calls shown={shown} selected={selected} onSelect={select} drawnKey={key} onKey={setKey} />
          {call && <CallDetail key={call.id} call={call} shown={shown} />}
        </div>
        <aside
          aria-label={strings.why()}
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
          tabIndex={0}
          className="min-h-0 shrink-0 overflow-y-auto border-line bg-panel p-5 outline-offset-[-3px] max-laptop:border-t laptop:w-[clamp(320px,30vw,440px)] laptop:border-s"
        >
          <JudgedAs index={index} entry={entry} as={as} />
          {isIsolation(judgement) ? (
            <Anomalies isolation={judgement} {...choosing} />
          ) : 'rule' in judgement ? (
            <WorkloadEvidence result={judgement} {...choosing} />
          ) : (
            <Why result={judgement} {...choosing} />
          )}
        </aside>
      </div>
    </>
  )
}

/** What is looked at first: whoever broke it. */
const accusedFirst = (judgement: HistoryCheckResult): string | undefined => {
  if (isIsolation(judgement)) return judgement.anomalies[0]?.transactions[0]
  if ('rule' in judgement) return judgement.operations[0]
  return judgement.holds === false ? judgement.culprit : undefined
}

interface VerdictProps {
  readonly shown: Case
  readonly entry: Entry
  readonly title: string
  /** Of which history it is said. */
  readonly of?: string
}

function Verdict({ shown, entry, title, of }: VerdictProps) {
  const { judgement, index, as } = shown
  const { holds } = judgement
  const { holdsIf, holdsAs } = { holdsIf: undefined, holdsAs: undefined, ...judgement }
  const assumed = assumedText(shown, entry)
  const look =
    holds === null
      ? 'border-border bg-panel'
      : holds
        ? 'border-committed bg-committed-soft'
        : 'border-lost bg-lost-soft'
  return (
    <div aria-live="polite" className={`flex shrink-0 items-start gap-4 border-b-[3px] px-4 py-3 laptop:px-6 ${look}`}>
      <span className="mt-0.5">
        <Sign holds={holds} />
      </span>
      <div className="min-w-0 [overflow-wrap:anywhere]">
        {of !== undefined && <p className="text-14 font-semibold [overflow-wrap:anywhere]">{of}</p>}
        <h2 className="text-24 leading-tight font-bold text-balance laptop:text-28">{title}</h2>
        <p className="mt-0.5 text-16 text-ink laptop:text-18">{sentence(judgement.why)}</p>
        {assumed !== '' && <p className="mt-0.5 text-14 text-muted">{assumed}</p>}
        {shown.notes.map((note) => (
          <p key={note} className="mt-0.5 text-14 text-muted">
            {sentence(note)}
          </p>
        ))}
        {entry.leftOut && <p className="mt-0.5 truncate text-14 text-muted">{strings.leftOut(entry.leftOut)}</p>}
        {holdsIf && (
          <Button
            variant="outline"
            className="mt-2 text-14"
            onClick={() => void show(index, { ...as, initial: holdsIf })}
          >
            {strings.judgeWithAtFirst({ value: initialText(holdsIf) })}
          </Button>
        )}
        {holdsAs && (
          <Button
            variant="outline"
            className="mt-2 text-14"
            onClick={() => void show(index, { ...as, model: holdsAs })}
          >
            {strings.judgeAs({ model: holdsAs })}
          </Button>
        )}
      </div>
    </div>
  )
}

function Sign({ holds }: { holds: boolean | null }) {
  if (holds === false) return <ViolationIcon size={36} />
  return (
    <span className={holds ? 'text-committed' : 'text-muted'}>
      <Icon name={holds ? 'check' : 'more'} size={36} />
    </span>
  )
}

const outcomes = { ok: strings.answered, failed: strings.failed, unknown: strings.noAnswer } as const

/** The selected call in words, and the lines of the file that tell of it. */
function CallDetail({ call, shown }: { call: Call; shown: Case }) {
  const { index } = shown
  const [excerpt, setExcerpt] = useState<Excerpt>()
  useEffect(() => void excerptOf(index, call.id).then(setExcerpt), [index, call.id])
  return (
    <section
      aria-label={strings.selectedCall()}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
      tabIndex={0}
      className="shrink-0 overflow-y-auto border-t outline-offset-[-3px] laptop:max-h-1/2 border-line px-4 py-3 laptop:px-6"
    >
      <p className="flex flex-wrap items-baseline gap-x-4">
        <span className="font-mono text-18 font-semibold">
          {call.does === 'txn' && `${call.id}: `}
          {formatHistoryOp(call)}
        </span>
        <span className="text-14 text-muted">
          {processText(call.process)} · {spanText(call, shown)} · {outcomes[call.outcome]()}
        </span>
      </p>
      {excerpt && <Lines excerpt={excerpt} />}
    </section>
  )
}

function Lines({ excerpt: { marked, lines } }: { excerpt: Excerpt }) {
  const digits = String(lines.at(-1)?.number ?? 0).length
  return (
    <ol dir="ltr" aria-label={strings.linesOfFile()} className="mt-2 font-mono text-13">
      {lines.map(({ number, text }, i) => (
        <li key={number} value={number}>
          {i > 0 && lines[i - 1]?.number !== number - 1 && (
            <p aria-hidden="true" className="text-muted">
              ⋮
            </p>
          )}
          <p className={`flex gap-3 ${marked.includes(number) ? 'font-semibold' : 'text-muted'}`}>
            <span className="shrink-0 text-right" style={{ minWidth: `${digits}ch` }}>
              {number}
            </span>
            <span className="min-w-0 break-words whitespace-pre-wrap">{text}</span>
          </p>
        </li>
      ))}
    </ol>
  )
}

interface JudgedAsProps {
  readonly index: number
  readonly entry: Entry
  readonly as: As
}

/** As what the history is judged: as its file says, or as somebody wants to see it. */
function JudgedAs({ index, entry, as }: JudgedAsProps) {
  const judge = (model: string, initial: InitialValue | undefined) => {
    const other = modelNames.find((name) => name === model && name !== entry.model)
    void show(index, { ...(other && { model: other }), ...(initial && { initial }) })
  }
  const model = as.model ?? entry.model
  return (
    <div className="mb-6">
      <SelectRow
        label={strings.judgedAs()}
        value={model}
        choices={modelNames.map((name) => ({ value: name, label: name }))}
        onChange={(name) => judge(name, as.initial)}
      />
      <TextField
        label={strings.atFirst()}
        value={initialText(as.initial ?? entry.initial)}
        suggestions={[strings.anything()]}
        // Left blank, it is as the file says.
        onChange={(text) => {
          const isOfFile = text === '' || text === initialText(entry.initial)
          judge(model, isOfFile ? undefined : initialFrom(text))
        }}
      />
    </div>
  )
}

const initialFrom = (text: string): InitialValue =>
  text === strings.anything() ? 'any' : parseInitialValue(text.trim())

import {
  useId,
  useRef,
  useState,
  type ClipboardEvent,
  type UIEvent,
  memo,
  type CSSProperties,
  type RefObject,
} from 'react'
import { Button } from '../../../ui/components/Button.tsx'
import type { TextProblem } from './read.ts'
import { longest, readJson } from './syntax.ts'
import './text.css'
import { textOf } from './format-json.ts'
import { strings } from './strings.ts'

interface ScenarioTextProps {
  readonly text: string
  readonly onText: (text: string) => void
  /** Of the text as it is, or was a moment ago. */
  readonly problem: TextProblem | null
  /** Of a text without a problem: what in it will never happen. */
  readonly hint: TextProblem | null
}

/** A scenario to type and paste: the browser's own text field, with numbered lines, and the mistaken one marked. */
export function ScenarioText({ text, onText, problem, hint }: ScenarioTextProps) {
  const field = useRef<HTMLTextAreaElement>(null)
  const mark = useRef<HTMLElement>(null)
  const status = useId()
  const [refused, setRefused] = useState<string | null>(null)

  const change = (next: string) => {
    setRefused(null)
    onText(next)
  }
  const goTo = ({ from, to, line }: TextProblem) => {
    const area = field.current
    if (!area) return
    area.focus()
    area.setSelectionRange(from, to)
    // Two lines before it are in sight; browsers do not scroll to what is selected by a program.
    area.scrollTop = (line - 3) * Number.parseFloat(getComputedStyle(area).lineHeight)
    const left = mark.current?.offsetLeft ?? 0
    area.scrollLeft = left > area.clientWidth / 2 ? left - area.clientWidth / 2 : 0
  }
  const tidyUp = () => {
    const json = readJson(text)
    if ('root' in json) change(textOf(json.value))
    else if (problem) goTo(problem)
  }
  const refuseMegabytes = (event: ClipboardEvent) => {
    const count = event.clipboardData.getData('text').length
    if (count <= longest) return
    event.preventDefault()
    setRefused(strings.pastedTooLong({ count, most: longest }))
  }

  const marked = problem ?? hint
  const message = marked && strings[problem ? 'wrongAt' : 'runsBut']({ line: marked.line, problem: marked.message })
  return (
    <div className="flex min-h-80 flex-col gap-2">
      <div className="scenario-text flex-1" dir="ltr" onScrollCapture={keepAligned}>
        <Gutter lines={linesOf(text)} wrong={marked?.line} />
        <div className="scenario-text-page">
          {marked && <Mistake text={text} problem={marked} mark={mark} />}
          <textarea
            ref={field}
            aria-label={strings.scenario()}
            aria-describedby={status}
            aria-invalid={problem !== null}
            wrap="off"
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            autoCorrect="off"
            value={text}
            onChange={(event) => change(event.target.value)}
            onPaste={refuseMegabytes}
          />
        </div>
      </div>
      <output className={`block text-14 ${marked || refused ? 'font-semibold' : 'text-muted'}`}>
        {/* An output describes by its label or title; its words are those of what is in it. */}
        <span id={status}>{refused ?? message ?? strings.fine()}</span>
      </output>
      <p className="flex flex-wrap gap-2">
        {marked && (
          <Button variant="outline" onClick={() => goTo(marked)}>
            {strings.goToLine({ line: marked.line })}
          </Button>
        )}
        <Button variant="outline" onClick={tidyUp}>
          {strings.tidy()}
        </Button>
      </p>
    </div>
  )
}

/** What lies beside and under the text field is moved with what is in it. */
function keepAligned({ currentTarget, target }: UIEvent<HTMLElement>): void {
  const { scrollLeft, scrollTop } = target as HTMLElement
  currentTarget.style.setProperty('--left', `${-scrollLeft}px`)
  currentTarget.style.setProperty('--top', `${-scrollTop}px`)
}

function linesOf(text: string): number {
  let lines = 1
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) lines++
  return lines
}

interface GutterProps {
  readonly lines: number
  /** The mistaken one, from 1. */
  readonly wrong: number | undefined
}

/** The numbers of all lines: a screen reader is told the one that counts. */
const Gutter = memo(function Gutter({ lines, wrong = 0 }: GutterProps) {
  const isWrong = wrong > 0 && wrong <= lines
  return (
    <pre aria-hidden className="scenario-text-gutter">
      <code>
        {isWrong && numbers(1, wrong)}
        {isWrong && <mark>{`! ${wrong}`}</mark>}
        {isWrong && '\n'}
        {numbers(isWrong ? wrong + 1 : 1, lines + 1)}
      </code>
    </pre>
  )
})

const numbers = (from: number, to: number): string =>
  Array.from({ length: to - from }, (_, i) => `${from + i}\n`).join('')

interface MistakeProps {
  readonly text: string
  readonly problem: TextProblem
  readonly mark: RefObject<HTMLElement | null>
}

/** Under the text, which is see-through: a band for the mistaken line and a wave for the stretch. Its own letters are not to be seen. */
function Mistake({ text, problem: { line, column, from, to }, mark }: MistakeProps) {
  return (
    <pre aria-hidden className="scenario-text-mistake" style={{ '--line': line - 1 } as CSSProperties}>
      <code>
        {text.slice(from - column + 1, from)}
        {/* Where something is missing there is nothing to underline. */}
        <mark ref={mark}>{text.slice(from, to) || ' '}</mark>
      </code>
    </pre>
  )
}

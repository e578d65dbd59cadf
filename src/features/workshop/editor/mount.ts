import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands'
import { javascriptLanguage } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput } from '@codemirror/language'
import { setDiagnostics } from '@codemirror/lint'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { strings } from '../strings.ts'
import type { Remark } from './lint.ts'
import { lighting, setLight, type Light } from './highlight.ts'
import { look } from './theme.ts'

/** All that the page does to the editor. Lines count from 1; one that is not there stands for the nearest. */
export interface Editor {
  /** As one step that can be undone. */
  readonly replace: (text: string) => void
  readonly remark: (remarks: readonly Remark[]) => void
  readonly light: (light: Light) => void
  /** Brings it into sight, and leaves cursor and focus alone. */
  readonly reveal: (line: number) => void
  readonly goTo: (line: number) => void
  readonly cursorLine: () => number
  readonly hasFocus: () => boolean
  readonly destroy: () => void
}

interface Listener {
  readonly typed: (text: string) => void
  /** Somebody wants to see the next time that this line does something. */
  readonly asked: (line: number) => void
}

/** Left to itself, Chrome gives what is typed over a selection an inline style, which the content policy reports as a violation. */
const typingOver = EditorView.domEventHandlers({
  beforeinput: ({ inputType, data, cancelable }, view) => {
    if (inputType !== 'insertText' || data === null || !cancelable || view.state.selection.main.empty) return false
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true })
    return true
  },
})

/**
 * CodeMirror in a shadow root of `host`: there it adopts its styles, whereas in the page it would write a style element, which the content
 * policy forbids. Tab is not bound, so it leaves the editor as it leaves any field.
 */
export function mountEditor(host: HTMLElement, text: string, { typed, asked }: Listener): Editor {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
  const cursorLine = (): number => view.state.doc.lineAt(view.state.selection.main.head).number
  const ask = () => {
    asked(cursorLine())
    return true
  }
  const view = new EditorView({
    root,
    parent: root,
    doc: text,
    extensions: [
      lineNumbers(),
      lighting(asked),
      history(),
      javascriptLanguage,
      indentOnInput(),
      bracketMatching(),
      look,
      typingOver,
      EditorView.lineWrapping,
      keymap.of([{ key: 'Mod-Enter', run: ask }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': strings.program(), tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && typed(state.doc.toString())),
    ],
  })
  /** Without its indentation. */
  const spanOf = (line: number) => {
    const { doc } = view.state
    const { to, text: written } = doc.line(Math.min(Math.max(line, 1), doc.lines))
    return { from: to - written.trimStart().length, to }
  }
  const scrolledTo = (line: number) => EditorView.scrollIntoView(spanOf(line).from, { yMargin: 48 })
  return {
    replace: (insert) =>
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert },
        annotations: isolateHistory.of('full'),
      }),
    remark: (remarks) => {
      const placed = remarks.map(({ line, text: message, severity }) => ({
        ...spanOf(line),
        message,
        severity,
      }))
      view.dispatch(setDiagnostics(view.state, placed))
    },
    light: (light) => view.dispatch({ effects: setLight.of(light) }),
    reveal: (line) => view.dispatch({ effects: scrolledTo(line) }),
    goTo: (line) => {
      view.dispatch({ selection: { anchor: spanOf(line).from }, effects: scrolledTo(line) })
      view.focus()
    },
    cursorLine,
    hasFocus: () => view.hasFocus,
    destroy: () => view.destroy(),
  }
}

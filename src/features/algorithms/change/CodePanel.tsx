import { openSearchPanel } from '@codemirror/search'
import { EditorView, keymap } from '@codemirror/view'
import { Prec } from '@codemirror/state'
import { useEffect, useRef, useState } from 'react'
import { loadCode } from '#content/changeable-registry.ts'
import { Button } from '#ui/components/Button.tsx'
import { useStableCallback } from '#ui/hooks/useStableCallback.ts'
import { closeCodeEditor, useCodeEditor } from '#ui/state/code-editor.ts'
import { isAbortError } from '#ui/state/scheduling/long-task.ts'
import { usePlayer, useWorkspace } from '#ui/state/usePlayer.ts'
import { mountCodeMirror, type CodeEditorHandle } from '#features/challenges/editor/code/codemirror.ts'
import { applyCode } from './apply.ts'
import { ChangesToTry } from './ChangesToTry.tsx'
import { foldingExtension, foldOtherFunctions } from './folding.ts'
import { toCodeProblem, useRunProblem, type CodeProblem } from './problem.ts'
import { searchExtension } from './search.ts'
import { getCodeId, getDraftItem } from './storage.ts'
import './change.css'

interface Code {
  readonly id: string
  readonly original: string
  /** The code that the shown run has. */
  readonly running: string
}

/** The Algorithm tab while the user edits the code, or runs a change. */
export function CodePanel() {
  const { protocol, codeChange } = usePlayer().run().plan.scenario
  const id = getCodeId(protocol, codeChange)
  const [code, setCode] = useState<Code>()

  const load = useStableCallback(() => Promise.all([loadCode({ protocol }), loadCode({ protocol, codeChange })]))
  useEffect(() => {
    let isCurrent = true
    void load().then(([original, running]) => isCurrent && setCode({ id, original, running }))
    return () => void (isCurrent = false)
  }, [id, load])

  return (
    <section aria-label="Code" className="code-panel">
      {code?.id === id && <Editor key={id} {...code} />}
    </section>
  )
}

function Editor({ id, original, running }: Code) {
  const workspace = useWorkspace()
  const draft = getDraftItem(id)
  const [text, setText] = useState(() => draft.read() ?? running)
  const isDraft = text !== running

  const [applyProblem, setApplyProblem] = useState<CodeProblem>()
  const runProblem = useRunProblem()
  const problem = isDraft ? applyProblem : runProblem

  const onChange = (typed: string) => {
    setText(typed)
    setApplyProblem(undefined)
    draft.write(typed === running ? undefined : typed)
  }
  const apply = async () => {
    if (!isDraft) return
    try {
      await applyCode(workspace, text)
      if (draft.read() === text) draft.write(undefined)
    } catch (error) {
      if (!isAbortError(error)) setApplyProblem(toCodeProblem(error, workspace.player.run().plan))
    }
  }
  const { host, editor } = useCodeMirror({ text, original, problem, onChange, onApply: () => void apply() })

  return (
    <>
      <ChangesToTry original={original} />
      <div ref={host} translate="no" className="code-panel-text" />
      <p role="alert" className="code-panel-problem">
        {problem?.message}
      </p>
      <div className="code-panel-footer">
        {running === original && <Button onClick={closeCodeEditor}>Show pseudocode</Button>}
        <Button onClick={() => editor.current?.run(openSearchPanel)}>Find</Button>
        {isDraft && <Button onClick={() => editor.current?.replace(running)}>Discard edits</Button>}
        <Button variant="filled" className="ms-auto" disabled={!isDraft} onClick={() => void apply()}>
          Apply and run
        </Button>
      </div>
    </>
  )
}

interface CodeMirrorOptions {
  /** The text to start with. */
  readonly text: string
  readonly original: string
  readonly problem: CodeProblem | undefined
  readonly onChange: (text: string) => void
  readonly onApply: () => void
}

function useCodeMirror(options: CodeMirrorOptions) {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<CodeEditorHandle>(undefined)
  const [{ text, original }] = useState(options)
  const onChange = useStableCallback(options.onChange)
  const onApply = useStableCallback(() => {
    options.onApply()
    return true
  })

  useEffect(() => {
    if (!host.current) return undefined
    const extensions = [
      foldingExtension,
      searchExtension,
      keymap.of([{ key: 'Mod-Enter', run: onApply }]),
      Prec.high(EditorView.contentAttributes.of({ 'aria-label': 'Algorithm code' })),
    ]
    const mounted = mountCodeMirror(host.current, text, { onChange, extensions })
    mounted.dispatch(foldOtherFunctions(text, original, useCodeEditor.getState().functions))
    editor.current = mounted
    return mounted.destroy
  }, [text, original, onChange, onApply])

  const { line, message = '' } = options.problem ?? {}
  useEffect(() => {
    editor.current?.setDiagnostics(line === undefined ? [] : [{ line, text: message, severity: 'error' }])
    // The cursor unfolds its function.
    if (line !== undefined) editor.current?.goTo(line)
  }, [line, message])

  return { host, editor }
}

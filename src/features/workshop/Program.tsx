import { useEffect, useRef } from 'react'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'
import type { Remark } from './editor/lint.ts'
import { mountEditor } from './editor/mount.ts'
import { lightBy, showNextAt } from './line-highlights.ts'
import { LineButton } from './LineButton.tsx'
import { useShowing } from './state.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'

interface ProgramProps {
  readonly text: string
  /** The run that is shown is one of this very text. */
  readonly isPlayed: boolean
  /** The worst first. Undefined while the text is newer than what is known of it. */
  readonly remarks: readonly Remark[] | undefined
  readonly onType: (text: string) => void
}

/** The editor. It follows `text` wherever that comes from: a file, another tab, a fresh start. */
export function Program({ text, isPlayed, remarks, onType }: ProgramProps) {
  const host = useRef<HTMLDivElement>(null)
  const player = usePlayer()
  const editor = useShowing((showing) => showing.editor)
  const written = useRef(text)
  const typed = useStableCallback((now: string) => {
    if (now === written.current) return
    written.current = now
    onType(now)
  })
  const asked = useStableCallback((line: number) => {
    if (isPlayed) showNextAt(player, line)
    else useUi.getState().showToast({ text: strings.stale() })
  })
  useEffect(() => {
    if (!host.current) return undefined
    const mounted = mountEditor(host.current, written.current, { typed, asked })
    useShowing.setState({ editor: mounted })
    return () => {
      useShowing.setState({ editor: null })
      mounted.destroy()
    }
  }, [typed, asked])
  useEffect(() => {
    if (!editor || text === written.current) return
    written.current = text
    editor.replace(text)
  }, [editor, text])
  useEffect(() => (editor && isPlayed ? lightBy(player, editor) : undefined), [editor, player, isPlayed])
  useEffect(() => remarks && editor?.remark(remarks), [editor, remarks])
  return <div ref={host} dir="ltr" className="program-text" />
}

const REMARKS_SHOWN = 3

/** What is underlined, in words: for those who do not see it, and for lines that are out of sight. */
export const Remarks = ({ remarks, problem }: { remarks: readonly Remark[]; problem: string | undefined }) => (
  <output aria-label={strings.mistakes()} className="program-remarks">
    {problem !== undefined && <span data-severity="error">{problem}</span>}
    {remarks.slice(0, REMARKS_SHOWN).map(({ line, text, severity }) => (
      <span key={line} data-severity={severity}>
        <LineButton line={line} /> {text}
      </span>
    ))}
  </output>
)

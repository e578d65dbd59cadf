import { useEffect, useRef, useState, type DragEvent } from 'react'
import { translate } from '../../../lib/i18n.ts'
import { TextArea } from '../../../ui/components/TextArea.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { complain } from '../../share/open.ts'
import { useMaking } from '../editor/store.ts'
import {
  clearHandIns,
  closeHandIns,
  isSameExercise,
  openHandIns,
  takeHandIns,
  useHandIns,
} from './submissions-store.ts'
import { SubmissionTable } from './SubmissionTable.tsx'
import { strings } from './strings.ts'

/** At a part with a goal: the links that were handed in, and which of their runs reach it. */
export function Submissions({ of: key }: { of: string }) {
  const handIns = useHandIns(({ all }) => all[key])
  const place = useMaking(({ places }) => places.find((each) => each.key === key))
  const section = useRef<HTMLElement>(null)
  useEffect(() => {
    section.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  // The goal may be changed beside it.
  useEffect(() => {
    if (place) openHandIns(place).catch(complain)
  }, [place])
  const goal = place?.part.goal
  if (!handIns || !goal || !isSameExercise(handIns.part, place.part)) return null
  const { rows, given, isReachedAtOnce } = handIns
  return (
    <section ref={section} aria-label={strings.handIns()} className="min-w-0 flex-1 px-4 pt-4 pb-6 laptop:px-6">
      <div className="flex flex-wrap items-center justify-between gap-x-4">
        <h2 className="text-20 font-bold">{strings.handIns()}</h2>
        <Button variant="link" className="text-14" onClick={closeHandIns}>
          {strings.back()}
        </Button>
      </div>
      <p className="mb-4 max-w-200 text-18">{translate(goal.say)}</p>
      {isReachedAtOnce ? <p className="font-semibold">{strings.isReachedAtOnce()}</p> : <Take of={key} />}
      {rows.length > 0 && (
        <SubmissionTable rows={rows} given={given} drawer="lecture" onClear={() => clearHandIns(key)} />
      )}
    </section>
  )
}

/** Where links are pasted or dropped, with whatever is around them. */
function Take({ of: key }: { of: string }) {
  const [text, setText] = useState('')
  const [problem, setProblem] = useState<string>()
  const [isOver, setOver] = useState(false)
  /** What holds no link stays, so that it can be looked at. */
  const take = (...texts: readonly string[]) => {
    const isTaken = texts.some((each) => takeHandIns(key, each) > 0)
    setText(isTaken ? '' : (texts[0] ?? ''))
    setProblem(isTaken ? undefined : strings.noLink())
  }
  const drop = async (event: DragEvent) => {
    event.preventDefault()
    setOver(false)
    const { files } = event.dataTransfer
    const dragged = ['text/plain', 'text/html'].map((type) => event.dataTransfer.getData(type))
    if (files.length === 0) return take(...dragged)
    try {
      take((await Promise.all([...files].map((file) => file.text()))).join('\n'))
    } catch {
      setProblem(strings.cannotRead())
    }
  }
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- its field can be reached by keyboard, too
    <form
      className={`max-w-200 [&_textarea]:max-h-40 rounded-card border-2 border-dashed p-4 ${isOver ? 'border-ink bg-panel' : 'border-border'}`}
      onSubmit={(event) => {
        event.preventDefault()
        take(text)
      }}
      onDragOver={(event) => {
        event.preventDefault()
        setOver(true)
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => void drop(event)}
      onPaste={(event) => {
        event.preventDefault()
        take(...['text/plain', 'text/html'].map((type) => event.clipboardData.getData(type)))
      }}
    >
      <TextArea label={strings.paste()} hint={strings.pasteHint()} error={problem} value={text} onChange={setText} />
      {text !== '' && (
        <Button type="submit" variant="outline" className="mt-2">
          <Icon name="play" size={16} /> {strings.judge()}
        </Button>
      )}
    </form>
  )
}

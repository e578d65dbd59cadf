import { useEffect, useRef } from 'react'
import { create } from 'zustand'
import { countSlideLines, textSlideLimits, type TextSlide } from '../../../../runtime/lecture/text-slide.ts'
import { TextArea, textFieldClass } from '../../../../ui/components/TextArea.tsx'
import { TextSlideView } from '../slide/TextSlideView.tsx'
import { updateLecturePart } from './store.ts'

/** Texts that are too long to save, by list item. They are kept when the editor closes. */
const useDrafts = create<Readonly<Record<string, string | undefined>>>()(() => ({}))

function findLengthError(text: string): string | undefined {
  const { textChars, lines } = textSlideLimits
  if (text.length > textChars)
    return `This text is not saved, because it has ${text.length} characters and a slide can have ${textChars}. Move some to another slide.`
  const count = countSlideLines(text)
  return count > lines
    ? `This text is not saved, because it has ${count} lines and a slide can have ${lines}. Move some to another slide.`
    : undefined
}

/** Edits a title or text slide, with a preview. */
export function TextSlideForm({ itemKey, slide }: { itemKey: string; slide: TextSlide }) {
  const text = useDrafts((drafts) => drafts[itemKey]) ?? slide.text ?? ''
  const titleField = useRef<HTMLInputElement>(null)
  useEffect(() => titleField.current?.focus(), [])
  const update = (patch: Partial<TextSlide>) =>
    updateLecturePart(itemKey, (part) => ({ ...part, slide: { ...slide, ...patch } }))
  const setText = (next: string) => {
    const isValid = findLengthError(next) === undefined
    useDrafts.setState({ [itemKey]: isValid ? undefined : next })
    if (isValid) update({ text: next })
  }
  return (
    <div data-slide-form className="mb-3 grid grid-cols-1 gap-3">
      <label className="grid gap-1 text-14 font-semibold">
        Slide title
        <input
          ref={titleField}
          maxLength={textSlideLimits.titleChars}
          autoComplete="off"
          className={`${textFieldClass} h-11 font-normal`}
          value={slide.title}
          onChange={({ target }) => update({ title: target.value })}
        />
      </label>
      <TextArea
        label={slide.kind === 'title' ? 'Subtitle' : 'Text'}
        hint="Start a line with “- ” for a bullet. Use **bold**, *italic* and `code`. HTML, images and formulas are shown as typed."
        error={findLengthError(text)}
        value={text}
        onChange={setText}
      />
      <figure>
        <figcaption className="mb-1 text-14 font-semibold">Preview</figcaption>
        <div inert className="aspect-video overflow-hidden rounded-card border border-line">
          <TextSlideView slide={slide} isPreview />
        </div>
      </figure>
    </div>
  )
}

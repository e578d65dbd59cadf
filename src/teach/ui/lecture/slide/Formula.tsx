import { useLayoutEffect, useRef } from 'react'
import temml from 'temml'
import { assertBoundedTex } from './bounded-tex.ts'
import './formula.css'

/** Renders untrusted TeX as MathML. An invalid formula is shown as typed, with the reason. */
export function Formula({ tex, isBlock }: { tex: string; isBlock: boolean }) {
  const ref = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const element = ref.current
    if (!element) return
    try {
      assertBoundedTex(tex)
      // Without `trust`, Temml makes no links and loads no images.
      temml.render(tex, element, { displayMode: isBlock, throwOnError: true, trust: false, maxSize: [20, 200] })
    } catch (error) {
      const [reason] = (error instanceof Error ? error.message : '').trim().split(/ at (?:position|end of input)/)
      const note = Object.assign(document.createElement('small'), { textContent: ` (Invalid formula. ${reason})` })
      element.replaceChildren(tex, note)
    }
  }, [tex, isBlock])
  return <span ref={ref} translate="no" className="slide-formula" />
}

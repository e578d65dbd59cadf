/** Scales live stages to the paper size while printing. Needed for essays without still images. */
export function fitFiguresForPrint(article: HTMLElement, signal: AbortSignal): void {
  const stages = [...article.querySelectorAll('.essay-stage:not(:has(.essay-still)) > svg')]
  const sizes = new Map<Element, DOMRectReadOnly>()
  const observer = new ResizeObserver((entries) => {
    for (const { target, contentRect } of entries) sizes.set(target, contentRect)
  })
  for (const stage of stages) observer.observe(stage)
  const fit = () => sizes.forEach(({ width, height }, stage) => stage.setAttribute('viewBox', `0 0 ${width} ${height}`))
  addEventListener('beforeprint', fit, { signal })
  addEventListener('afterprint', () => stages.forEach((stage) => stage.removeAttribute('viewBox')), {
    signal,
  })
  signal.addEventListener('abort', () => observer.disconnect())
}

import { readPagePath } from '#visualizer/base/ui/browser/page-url.ts'
import { recordStepDone, savePosition } from '#visualizer/lessons/ui/finished-steps.ts'

/** Makes the open essay or notes the student's position, and ticks them when the student reaches their `ContinueLink`. */
export function trackReading(): void {
  const link = document.querySelector('.continue-link')
  if (!link) return
  const path = readPagePath()
  savePosition(path)
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return
    recordStepDone(path)
    observer.disconnect()
  })
  observer.observe(link)
  // A jump to the link and a press can come before the observer reports.
  link.addEventListener('click', () => recordStepDone(path))
}

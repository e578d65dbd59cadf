import '#ui/stage/stage.css'
import '#features/practice/figure/case-figure.css'
import '#features/simulator/state-table/log-figure.css'
import './notes.css'
import { revealLinkedText } from '#ui/browser/linked-text.ts'
import { setUpEssayPage } from '#features/course/essays/page-setup.ts'
import { trackReading } from '#features/course/path/reading.ts'

/** Adds the behavior to a rendered `NotesPage`. */
export function setUpNotesPage(): void {
  setUpEssayPage()
  trackReading()
  void revealLinkedText()
  document.querySelector('.notes-print')?.addEventListener('click', () => print())
}

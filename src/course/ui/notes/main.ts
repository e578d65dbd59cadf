import '@fontsource-variable/atkinson-hyperlegible-next'
import '@fontsource-variable/atkinson-hyperlegible-mono'
import '#ui/theme.css'
import { skipToContent } from '#ui/browser/focus.ts'
import { registerServiceWorker } from '#ui/browser/service-worker.ts'
import { setUpNotesPage } from './page-setup.ts'

/** Entry point of the static pages of the notes. Loads neither React nor the simulator. */

setUpNotesPage()
void registerServiceWorker()
document.querySelector('.skip-links button')?.addEventListener('click', skipToContent)

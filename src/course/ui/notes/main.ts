import '@fontsource-variable/atkinson-hyperlegible-next'
import '@fontsource-variable/atkinson-hyperlegible-mono'
import '#visualizer/base/ui/theme.css'
import { skipToContent } from '#visualizer/base/ui/browser/focus.ts'
import { registerServiceWorker } from '#visualizer/base/ui/browser/service-worker.ts'
import { setUpNotesPage } from './page-setup.ts'

/** Entry point of the static pages of the notes. Loads neither React nor the simulator. */

setUpNotesPage()
void registerServiceWorker()
document.querySelector('.skip-links button')?.addEventListener('click', skipToContent)

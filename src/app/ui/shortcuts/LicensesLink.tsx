import { downloadText } from '#visualizer/base/ui/browser/download.ts'
import { isSingleFileBuild } from '#visualizer/base/ui/browser/page-url.ts'

const FILE = 'licenses.txt'

const downloadInlinedLicenses = () =>
  downloadText(FILE, document.getElementById('licenses')?.textContent ?? '', 'text/plain')

/** Leads to the licenses of Faultline and of what it bundles. The single file contains them. */
export const LicensesLink = () =>
  isSingleFileBuild ? (
    <button type="button" className="site-link" onClick={downloadInlinedLicenses}>
      Licenses
    </button>
  ) : (
    <a className="site-link" href={`./${FILE}`} target="_blank" rel="noreferrer">
      Licenses
    </a>
  )

import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { downloadStandalonePage, standalonePageUrl } from '../saved-work/offline/download-page.ts'
import { site } from './site.ts'
import type { Made } from './useLink.ts'
import { strings } from './strings.ts'

interface ReachProps {
  /** What the file is called after. */
  readonly title: string
  /** Only when the file is wanted. */
  readonly make: () => Made
}

/** Where a link does not open for everybody: for whom it does, and a file that arrives instead. */
export function LinkReachability({ title, make }: ReachProps) {
  const { reach } = site
  if (reach === 'everyone') return null
  const save = async () => {
    const { showToast } = useUi.getState()
    const made = make()
    if ('problem' in made) showToast({ text: made.problem })
    else if (!(await downloadStandalonePage(made.link, title))) showToast({ text: strings.pageNotSaved() })
  }
  return (
    <div className="my-2 rounded-cell border-s-4 border-ink bg-panel px-3 py-2 text-14">
      <p className="font-semibold">{strings[reach]()}</p>
      {standalonePageUrl !== undefined && (
        <>
          <p className="mt-1">{strings.pageInstead()}</p>
          <Button variant="outline" className="my-2" onClick={() => void save()}>
            <Icon name="outside" size={16} /> {strings.savePage()}
          </Button>
        </>
      )}
      {reach === 'machine' && <p className="text-muted">{strings.hostedCopy()}</p>}
    </div>
  )
}

import { useState } from 'react'
import { starters } from '#content/starters.ts'
import { downloadText, toSafeFileName } from '#ui/browser/download.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { MenuButton, type MenuProps } from '#ui/components/MenuButton.tsx'
import { usePlayer } from '#ui/state/usePlayer.ts'

const ModuleMenu = lazyComponent<'ModuleMenu', MenuProps>(() => import('./ModuleMenu.tsx'), 'ModuleMenu')

const DOWNLOAD_WARNING =
  'On the command line, --protocol runs this file with your permissions. If you did not write it, read it first.'

/** The row above a module's code. `text` is what the editor has, which may not be applied yet. */
export function ModuleBar({ text }: { text: string }) {
  const { title, module } = usePlayer().run().plan.protocol

  const [downloaded, setDownloaded] = useState<string>()
  const download = () => {
    downloadText(toSafeFileName(title, 'mjs'), text, 'text/javascript')
    setDownloaded(text)
  }

  return (
    <>
      <div className="code-bar">
        <p>{describeText(text, module?.text)}</p>
        <MenuButton Menu={ModuleMenu}>
          Open
          <Icon name="chevron" size={16} />
        </MenuButton>
        <Button onClick={download}>Download</Button>
      </div>
      <p aria-live="polite" className="code-bar-note">
        {downloaded === text && DOWNLOAD_WARNING}
      </p>
    </>
  )
}

function describeText(text: string, running: string | undefined): string | undefined {
  if (text !== running) return 'Your edits are not running yet.'

  const starter = starters.find((candidate) => candidate.text === text)
  return starter && `A short version of ${starter.name}.`
}

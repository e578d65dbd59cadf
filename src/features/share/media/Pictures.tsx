import type { ImageFormat } from '../../../ui/browser/download.ts'
import { useState } from 'react'
import { Button } from '../../../ui/components/Button.tsx'
import { RadioGroup } from '../../../ui/components/Select.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayer } from '../../../ui/state/usePlayer.ts'
import { Animation } from './Animation.tsx'
import { saveStage, saveSpaceTime } from './stage.ts'
import { strings } from './strings.ts'
import type { Look, Size, Theme } from './frames.ts'

/** As the page is; in a lecture hall that is light. */
function themeNow(): Theme {
  const { theme } = useUi.getState()
  const isDark = theme === 'system' ? matchMedia('(prefers-color-scheme: dark)').matches : theme === 'dark'
  return isDark ? 'dark' : 'light'
}

/** What is shown as files for slides and notes, and a stretch of it as an animation. */
export function Pictures() {
  const player = usePlayer()
  const [look, setLook] = useState<Look>(() => ({ size: 'wide', theme: themeNow() }))
  return (
    <Section title={strings.asPicture()}>
      <div className="mb-2 flex flex-wrap gap-x-6">
        <RadioGroup<Size>
          label={strings.size()}
          options={[
            { id: 'wide', title: strings.wide() },
            { id: 'square', title: strings.square() },
          ]}
          value={look.size}
          onChange={(size) => setLook({ ...look, size })}
        />
        <RadioGroup<Theme>
          label={strings.colours()}
          options={[
            { id: 'light', title: strings.light() },
            { id: 'dark', title: strings.dark() },
          ]}
          value={look.theme}
          onChange={(theme) => setLook({ ...look, theme })}
        />
      </div>
      <ul>
        <li className="flex items-center justify-between gap-3 border-b border-line py-1 text-14">
          <span>
            <span className="font-semibold">{strings.stage()}</span>{' '}
            <span className="text-muted">{strings.ofNow()}</span>
          </span>
          <SaveAs label={strings.saveStage} save={(kind) => saveStage(player, kind, look)} />
        </li>
        <li className="flex items-center justify-between gap-3 border-b border-line py-1 text-14">
          <span>
            <span className="font-semibold">{strings.spaceTime()}</span>{' '}
            <span className="text-muted">{strings.untilHere()}</span>
          </span>
          <SaveAs label={strings.saveSpaceTime} save={(kind) => saveSpaceTime(player, kind, look)} />
        </li>
      </ul>
      <Animation look={look} />
    </Section>
  )
}

interface SaveAsProps {
  readonly label: (values: { readonly format: string }) => string
  readonly save: (kind: ImageFormat) => Promise<void>
}

function SaveAs({ label, save }: SaveAsProps) {
  return (
    <span className="flex">
      {(['svg', 'png'] as const).map((kind) => (
        <Button
          key={kind}
          variant="link"
          className="text-14"
          aria-label={label({ format: kind.toUpperCase() })}
          onClick={() => void save(kind)}
        >
          {kind.toUpperCase()}
        </Button>
      ))}
    </span>
  )
}

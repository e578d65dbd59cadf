import { useState } from 'react'
import { translate } from '../../../lib/i18n.ts'
import { Select, Checkbox } from '../../../ui/components/Select.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { useWorkspace } from '../../../ui/state/usePlayer.ts'
import { strings as saysPage } from '../../../ui/strings.ts'
import { CopyBox } from '../LinkBox.tsx'
import { site } from '../site.ts'
import { strings } from './strings.ts'
import { snippetOf } from './snippet.ts'

const looks = [
  { id: '', title: strings.lookOfReader },
  { id: 'light', title: strings.light },
  { id: 'dark', title: strings.dark },
] as const

/** The shared moment as HTML for another page. */
export function EmbedThis({ link }: { link: string }) {
  const { origin } = useWorkspace()
  const [choices, setChoices] = useState<Choices>({ hasControls: true, playsAtOnce: false, theme: '' })
  // Nothing that another page could show.
  if (site.reach === 'nowhere') return null

  const change = (some: Partial<Choices>) => setChoices({ ...choices, ...some })
  const address = embedAddress(site.address, link, choices)
  const code = snippetOf(address, saysPage.title({ scenario: translate(origin.title) }))
  return (
    <Section title={strings.embedThis()}>
      <p className="text-14">
        {strings.embedPurpose()} {site.reach !== 'everyone' && strings.asFarAsLink()}
      </p>
      <div className="flex flex-wrap items-center gap-x-5 text-14">
        <Checkbox checked={choices.hasControls} onChange={(hasControls) => change({ hasControls })}>
          {strings.controls()}
        </Checkbox>
        <Checkbox checked={choices.playsAtOnce} onChange={(playsAtOnce) => change({ playsAtOnce })}>
          {strings.autoplay()}
        </Checkbox>
        <Select
          label={strings.look()}
          options={looks.map(({ id, title }) => ({ id, title: title() }))}
          value={choices.theme}
          onChange={(theme) => change({ theme })}
        />
      </div>
      <CopyBox label={strings.code()} text={code} says={strings}>
        <a
          href={new URL('embed.md', site.address).href}
          target="_blank"
          rel="noopener"
          className="inline-flex min-h-11 items-center text-14 text-muted underline underline-offset-4 hover:text-ink"
        >
          {strings.howTo()}
        </a>
      </CopyBox>
    </Section>
  )
}

/** What somebody who embeds a run has chosen. */
interface Choices {
  readonly hasControls: boolean
  readonly playsAtOnce: boolean
  readonly theme: '' | 'light' | 'dark'
}

/** The address of a moment within another page. `page`: that of the whole page, without query and hash; `link` begins with `#`. */
export function embedAddress(page: string, link: string, choices: Choices): string {
  const { hasControls, playsAtOnce, theme } = choices
  const query = new URLSearchParams({
    embed: '1',
    ...(!hasControls && { controls: '0' }),
    ...(playsAtOnce && { autoplay: '1' }),
    ...(theme !== '' && { theme }),
  })
  return `${page}?${query.toString()}${link}`
}

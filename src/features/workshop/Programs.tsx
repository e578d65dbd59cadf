import { useRef } from 'react'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { downloadText, toSafeFileName } from '../../ui/browser/download.ts'
import { Section } from '../../ui/components/Section.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, useWorkspace } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { formatTimeAgo } from '../saved-work/relative-time.ts'
import { blank } from './blank.ts'
import { carriedTo, programOf, replaceText, type DeskProps } from './editing-context.ts'
import { enterWorkshop } from './enter.ts'
import { InLibrary } from './InLibrary.tsx'
import { openAnew } from './open.ts'
import { discard, keep, latestFirst, useSheets, type StoredProgram } from './program-storage.ts'
import { showPanel } from './state.ts'
import { strings } from './strings.ts'

/** How a program leaves and comes in, where else it can be played, and all others that are kept. */
export function Programs(props: DeskProps) {
  const opener = useOpener()
  const others = latestFirst(useSheets(({ all }) => all)).filter(
    ({ key, scenario }) => scenario !== undefined && key !== props.desk.key,
  )
  const beginBlank = () => {
    showPanel(null)
    void opener.workspace(() => openAnew(blank()))
  }
  return (
    <DrawerPanel title={strings.programs()} onClose={() => showPanel(null)}>
      <ThisProgram {...props} />
      <Section title={strings.beyond()}>
        <Button variant="outline" className="text-14" onClick={beginBlank}>
          {strings.blank()}
        </Button>
        <InLibrary />
      </Section>
      {props.desk.rung && (
        <Section title={strings.forClass()}>
          <Button variant="outline" className="text-14" onClick={() => showPanel('handIns')}>
            {strings.judgeHandIns()}
          </Button>
        </Section>
      )}
      <Section title={strings.kept()}>
        <p className="text-14 text-muted">{strings.staysHere()}</p>
        <ul>
          {others.map((sheet) => (
            <Kept key={sheet.key} sheet={sheet} />
          ))}
        </ul>
      </Section>
    </DrawerPanel>
  )
}

function ThisProgram(props: DeskProps) {
  const { desk, text } = props
  const work = useWorkspace()
  const field = useRef<HTMLInputElement>(null)
  const { openDrawer, showToast } = useUi()
  const take = async (file: File | undefined) => {
    if (!file) return
    // A character takes at most four bytes.
    const read = file.size > 4 * inputLimits.programChars ? undefined : await file.text().catch(() => undefined)
    if (read === undefined)
      return showToast({ text: strings.noProgram({ name: file.name, most: inputLimits.programChars }) })
    replaceText(props, work, read.replaceAll(/\r\n?/g, '\n'))
  }
  const begin = desk.rung && carriedTo(desk.rung) !== undefined ? desk.rung.starter : undefined
  return (
    <Section title={strings.thisProgram()}>
      {text !== programOf(work) && <p className="mb-2 text-14">{strings.linkIsOlder()}</p>}
      <div className="flex flex-wrap gap-2 text-14">
        <Button variant="outline" onClick={() => openDrawer('share')}>
          {strings.asLink()}
        </Button>
        <Button
          variant="outline"
          onClick={() => downloadText(toSafeFileName(translate(work.origin.title), 'js'), text, 'text/javascript')}
        >
          {strings.asFile()}
        </Button>
        <Button variant="outline" onClick={() => field.current?.click()}>
          {strings.fromFile()}
        </Button>
        {begin !== undefined && (
          <Button variant="outline" onClick={() => replaceText(props, work, begin)}>
            {strings.takeGiven()}
          </Button>
        )}
      </div>
      <input
        ref={field}
        hidden
        type="file"
        accept=".js,.txt"
        onChange={({ target }) => void take(target.files?.[0]).finally(() => (target.value = ''))}
      />
    </Section>
  )
}

function Kept({ sheet }: { sheet: StoredProgram }) {
  const opener = useOpener()
  const title = translate(sheet.title)
  const open = () => {
    showPanel(null)
    enterWorkshop(opener, sheet.key)
  }
  const remove = () => {
    discard(sheet.key)
    useUi.getState().showToast({ text: strings.removed({ title }), undo: () => keep(sheet) })
  }
  return (
    <li className="flex items-center border-b border-line">
      <button type="button" className="min-h-11 min-w-0 flex-1 py-1 text-start" onClick={open}>
        <span className="block truncate font-semibold">{title}</span>
        {/* oxlint-disable-next-line react/purity -- it need not tick */}
        <span className="text-14 text-muted">{formatTimeAgo(sheet.savedAt, Date.now())}</span>
      </button>
      <Button aria-label={strings.remove({ title })} onClick={remove}>
        <Icon name="trash" size={18} />
      </Button>
    </li>
  )
}

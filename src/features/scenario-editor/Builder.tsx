import { useEffect, useMemo, type KeyboardEvent } from 'react'
import { Tab, TabList, TabPanel, Tabs } from 'react-aria-components/Tabs'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, useWorkspace } from '../../ui/state/usePlayer.ts'
import { open, keepDrafts } from './begin.ts'
import { Board } from './board/Board.tsx'
import { redo, undo, useDraft, type Draft } from './draft.ts'
import { Settings } from './panel/Settings.tsx'
import { runIt, type, writeAnew } from './run-draft.ts'
import { NoticeBar } from '../../ui/notifications/NoticeBar.tsx'
import { done, useBuilding } from './state.ts'
import { strings } from './strings.ts'
import './build.css'
import { hintIn } from './text/hint.ts'
import { ScenarioText } from './text/ScenarioText.tsx'
import { textOf } from './text/format-json.ts'
import { createRun } from '../../ui/state/time-slicing.ts'
import { unlimitedBudget } from '../../core/engine/budget.ts'

/** A place to build, over the whole page; the run behind waits as it was. What is built stays when it is left. */
export function Builder() {
  const { player, protocol, origin } = useWorkspace()
  const present = useDraft((drafting) => drafting.present)
  const openDrawer = useUi((ui) => ui.openDrawer)
  const close = () => openDrawer(null)
  useEffect(() => player.pause(), [player])
  useEffect(() => {
    void open(protocol, origin)
    return keepDrafts()
  }, [protocol, origin])
  return (
    <FullPageDialog
      label={strings.build()}
      title={strings.build()}
      onClose={close}
      onKeyDown={onKeyDown}
      actions={<Tools onClose={close} />}
    >
      <div className="builder flex min-h-0 flex-1 flex-col">
        {present && <Building draft={present} />}
        <output className="sr-only">{useBuilding((building) => building.said)}</output>
        <NoticeBar />
      </div>
    </FullPageDialog>
  )
}

function onKeyDown(event: KeyboardEvent<HTMLDialogElement>): void {
  const isTyping = event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement
  if (isTyping || !(event.ctrlKey || event.metaKey)) return
  const key = event.key.toLowerCase()
  if (key !== 'z' && key !== 'y') return
  event.preventDefault()
  if (key === 'y' || event.shiftKey) goForward()
  else goBack()
}

const goBack = () => {
  undo()
  done(strings.undone())
}
const goForward = () => {
  redo()
  done(strings.redone())
}

function Tools({ onClose }: { onClose: () => void }) {
  const opener = useOpener()
  const canUndo = useDraft(({ past }) => past.length > 0)
  const canRedo = useDraft(({ future }) => future.length > 0)
  return (
    <div className="ms-auto flex shrink-0 items-center gap-1">
      <Button aria-label={strings.undo()} disabled={!canUndo} onClick={goBack}>
        <Icon name="undo" />
      </Button>
      <Button aria-label={strings.redo()} disabled={!canRedo} onClick={goForward}>
        <Icon name="redo" />
      </Button>
      <Button variant="filled" className="mx-1 text-14" onClick={() => void runIt(opener)}>
        <span className="hidden tablet:block">
          <Icon name="play" size={18} />
        </span>
        {strings.runIt()}
      </Button>
      <Button aria-label={strings.close()} aria-keyshortcuts="Escape" onClick={onClose}>
        <Icon name="close" />
      </Button>
    </div>
  )
}

const ways = [
  ['hand', strings.byHand],
  ['text', strings.asText],
] as const

const panel = 'relative min-h-0 flex-1 overflow-y-auto -outline-offset-3'

function Building({ draft }: { draft: Draft }) {
  const { scenario, protocol } = draft
  const tab = useBuilding((building) => building.tab)
  // The board simulates only a fixed number of steps, and must also show a draft that is too large to run.
  const run = useMemo(() => createRun(scenario, protocol, undefined, unlimitedBudget), [scenario, protocol])
  return (
    <Tabs
      selectedKey={tab}
      onSelectionChange={(key) => useBuilding.setState({ tab: key as typeof tab, menu: null })}
      className="flex min-h-0 flex-1 flex-col"
    >
      <TabList aria-label={strings.howToBuild()} className="flex shrink-0 border-b border-line bg-panel px-1.5">
        {ways.map(([id, title]) => (
          <Tab
            key={id}
            id={id}
            className="-mb-px flex min-h-11 cursor-pointer items-center border-b-[2.5px] border-transparent px-1.5 text-14 whitespace-nowrap text-muted -outline-offset-3 hover:text-ink aria-selected:border-ink aria-selected:font-semibold aria-selected:text-ink"
          >
            {title()}
          </Tab>
        ))}
      </TabList>
      <TabPanel id="hand" className={panel}>
        <div className="builder-by-hand">
          <Board run={run} />
          <section aria-label={strings.settings()} className="builder-settings p-5">
            <Settings plan={run.plan} />
          </section>
        </div>
      </TabPanel>
      <TabPanel id="text" className={panel}>
        <AsText draft={draft} />
      </TabPanel>
    </Tabs>
  )
}

/** The draft as text; one with a mistake stays, whatever is done by hand meanwhile. */
function AsText({ draft: { scenario, protocol, text, problem } }: { draft: Draft }) {
  const written = useMemo(() => textOf(scenario), [scenario])
  const shown = text ?? written
  const hint = useMemo(() => hintIn(shown, scenario, protocol), [shown, scenario, protocol])
  return (
    <div className="builder-as-text">
      <ScenarioText text={shown} problem={problem} hint={hint} onText={(next) => void type(next)} />
      {problem && (
        <p className="flex flex-wrap items-center gap-x-3 text-14">
          {strings.boardShows()}
          <Button variant="outline" className="text-14" onClick={writeAnew}>
            {strings.writeAnew()}
          </Button>
        </p>
      )}
    </div>
  )
}

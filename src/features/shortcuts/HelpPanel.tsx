import { RadioGroup, Checkbox } from '../../ui/components/Select.tsx'
import { SideDrawer } from '../../ui/components/SideDrawer.tsx'
import { TitledSection } from '../../ui/components/TitledSection.tsx'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { useUiStore, type Theme } from '../../ui/state/ui-store.ts'
import { skipLinkTargets } from './skip-link-panels.ts'
import { strings } from './strings.ts'
import { useIsRecordingShown } from '../../ui/state/usePlayer.ts'
import { getRecordingReadOnlyReason } from '../../ui/state/read-only-recording.ts'

type Text = () => string
type KeyRow = readonly [key: string | Text, description: Text]

const keys: readonly KeyRow[] = [
  [strings.space, strings.playPause],
  [strings.arrows, strings.stepEvent],
  [strings.shiftArrows, strings.stepSignificant],
  [strings.pageKeys, strings.stepStop],
  [strings.verticalArrows, strings.seekTenth],
  [strings.shiftVerticalArrows, strings.seekHundredth],
  [strings.homeEnd, strings.seekStartEnd],
  [strings.tabArrows, strings.onStage],
  [strings.enter, strings.menu],
  [strings.delete, strings.dropOrCut],
  [strings.altArrows, strings.moveNode],
  ['+ −', strings.zoom],
  ['0', strings.resetView],
  [strings.escape, strings.cancelToolOrExit],
  [strings.controlZ, strings.undo],
  [strings.shiftControlZ, strings.redo],
]
const withShift = (letter: string) => () => `Shift + ${letter}`
const withOrWithoutShift = (letter: string) => () => `${letter}, Shift + ${letter}`
const letterKeys: readonly KeyRow[] = [
  ['W', strings.write],
  ['D P K S', strings.tools],
  ['Y', strings.manualDelivery],
  ['Z', strings.deliverOldest],
  ['1 … 9, A …', strings.schedulerChoice],
  ['H', strings.history],
  ['T', strings.spaceTime],
  ['G', strings.charts],
  ['J', strings.logs],
  ['X', strings.compare],
  ['I', strings.details],
  [withShift('A'), strings.algorithm],
  ['R', strings.runs],
  ['E', strings.qrCode],
  [withOrWithoutShift('M'), strings.stepMessage],
  [withOrWithoutShift('N'), strings.stepNode],
  ['V', strings.untilViolation],
  ['L', strings.untilLeader],
  ['Q', strings.untilQuiet],
  ['[ ]', strings.loop],
  ['\\', strings.clearLoop],
  ['U', strings.undo],
  ['A', strings.addStop],
  ['.', strings.freeze],
  ['B', strings.blackPage],
  ['O', strings.spotlight],
  [withShift('D'), strings.draw],
  [strings.numberEnter, strings.stopByNumber],
  [withShift('S'), strings.speaker],
  ['F', strings.fullScreen],
  ['?', strings.thisList],
]
const navigationKeys: readonly KeyRow[] = [
  ['/', strings.search],
  ...skipLinkTargets.map(({ letter, title }): KeyRow => [withShift(letter), () => `go to ${title()}`]),
]

const pointerTips = [
  strings.toolsTip,
  strings.repairTip,
  strings.regionTip,
  strings.noToolTip,
  strings.manualDeliveryTip,
  strings.moveTip,
  strings.zoomTip,
  strings.glossaryTip,
  strings.scriptTip,
  strings.branchTip,
]

const themes: readonly { readonly id: Theme; readonly title: Text }[] = [
  { id: 'system', title: strings.system },
  { id: 'light', title: strings.light },
  { id: 'dark', title: strings.dark },
  { id: 'projector', title: strings.projector },
]

export function HelpPanel() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const isRecording = useIsRecordingShown()
  // Assume that touch devices have no keyboard.
  const hasKeyboard = !useMediaQuery('(pointer: coarse)')
  const { letterKeys: isOn, setLetterKeys, theme, setTheme } = useUiStore()
  return (
    <SideDrawer title="Help and settings" onClose={() => openDrawer(null)}>
      {isRecording && <p className="mb-6 text-14 font-semibold">{getRecordingReadOnlyReason()}</p>}
      <TitledSection title="Mouse and touch">
        <ul className="list-disc space-y-1.5 ps-5 text-14">
          {pointerTips.map((tip) => (
            <li key={tip()}>{tip()}</li>
          ))}
        </ul>
      </TitledSection>
      {hasKeyboard && (
        <>
          <TitledSection title="Keyboard shortcuts">
            <KeyList keys={keys} />
          </TitledSection>
          <TitledSection title="Navigation shortcuts">
            <p className="mb-2 text-14">
              These shortcuts also work in the side panel. If you disable single-key shortcuts, use the skip links,
              which come first in the Tab order.
            </p>
            <KeyList keys={navigationKeys} />
          </TitledSection>
          <TitledSection title="Single-key shortcuts (inactive while a panel has focus)">
            <Checkbox checked={isOn} onChange={setLetterKeys}>
              Enable single-key shortcuts
            </Checkbox>
            <KeyList keys={letterKeys} />
          </TitledSection>
        </>
      )}
      <TitledSection title="Theme">
        <RadioGroup
          label="Theme"
          options={themes.map(({ id, title }) => ({ id, title: title() }))}
          value={theme}
          onChange={setTheme}
        />
      </TitledSection>
      <TitledSection title="About">
        <p className="text-14 text-muted">{`Faultline ${import.meta.env.FAULTLINE_VERSION}`}</p>
      </TitledSection>
    </SideDrawer>
  )
}

function KeyList({ keys: list }: { keys: readonly KeyRow[] }) {
  return (
    <dl className="grid grid-cols-[fit-content(45%)_1fr] gap-x-5 gap-y-1.5 text-14">
      {list.map(([name, description]) => {
        const key = typeof name === 'string' ? name : name()
        return (
          <div key={key} className="contents">
            <dt className="font-mono font-semibold">{key}</dt>
            <dd className="text-muted">{description()}</dd>
          </div>
        )
      })}
    </dl>
  )
}

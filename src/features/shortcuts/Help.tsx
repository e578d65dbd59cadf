import { RadioGroup, Checkbox } from '../../ui/components/Select.tsx'
import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { useUi, type Theme } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'

type Sentence = () => string

const keys: readonly (readonly [key: Sentence, does: Sentence])[] = [
  [strings.space, strings.playPause],
  [strings.arrows, strings.event],
  [strings.shiftArrows, strings.significantEvent],
  [strings.pages, strings.stop],
  [strings.homeEnd, strings.beginningEnd],
  [strings.tabArrows, strings.onStage],
  [strings.enter, strings.menu],
  [strings.delete, strings.dropOrCut],
  [strings.escape, strings.putBackOrEnd],
  [strings.controlZ, strings.undo],
  [strings.shiftControlZ, strings.redo],
]
const withShift = (letter: string) => () => strings.withShift({ letter })
const withOrWithoutShift = (letter: string) => () => strings.withOrWithoutShift({ letter })
const letterKeys: readonly (readonly [key: string | Sentence, does: Sentence])[] = [
  ['W', strings.write],
  ['D C K S', strings.tools],
  ['H', strings.history],
  ['T', strings.spaceTime],
  ['G', strings.charts],
  ['J', strings.logs],
  ['X', strings.compare],
  ['I', strings.details],
  ['R', strings.runs],
  ['E', strings.code],
  [withOrWithoutShift('M'), strings.stepMessage],
  [withOrWithoutShift('N'), strings.stepNode],
  ['V', strings.untilBroken],
  ['L', strings.untilLed],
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

const byHand = [
  strings.tool,
  strings.back,
  strings.region,
  strings.bare,
  strings.term,
  strings.everyAct,
  strings.actInThePast,
]

const themes: readonly { readonly id: Theme; readonly title: Sentence }[] = [
  { id: 'system', title: strings.system },
  { id: 'light', title: strings.light },
  { id: 'dark', title: strings.dark },
  { id: 'projector', title: strings.projector },
]

export function Help() {
  const openDrawer = useUi((ui) => ui.openDrawer)
  // A phone has none.
  const hasKeys = !useMediaQuery('(pointer: coarse)')
  const { letterKeys: isOn, setLetterKeys, theme, setTheme } = useUi()
  return (
    <DrawerPanel title={strings.help()} onClose={() => openDrawer(null)}>
      <Section title={strings.byHand()}>
        <ul className="list-disc space-y-1.5 ps-5 text-14">
          {byHand.map((sentence) => (
            <li key={sentence()}>{sentence()}</li>
          ))}
        </ul>
      </Section>
      {hasKeys && (
        <>
          <Section title={strings.keys()}>
            <KeyList keys={keys} />
          </Section>
          <Section title={strings.letters()}>
            <Checkbox checked={isOn} onChange={setLetterKeys}>
              {strings.lettersAct()}
            </Checkbox>
            <KeyList keys={letterKeys} />
          </Section>
        </>
      )}
      <Section title={strings.colours()}>
        <RadioGroup
          label={strings.colours()}
          options={themes.map(({ id, title }) => ({ id, title: title() }))}
          value={theme}
          onChange={setTheme}
        />
      </Section>
      <Section title={strings.about()}>
        <p className="text-14 text-muted">{strings.version({ version: import.meta.env.FAULTLINE_VERSION })}</p>
      </Section>
    </DrawerPanel>
  )
}

function KeyList({ keys: list }: { keys: readonly (readonly [key: string | Sentence, does: Sentence])[] }) {
  return (
    <dl className="grid grid-cols-[fit-content(45%)_1fr] gap-x-5 gap-y-1.5 text-14">
      {list.map(([name, does]) => {
        const key = typeof name === 'string' ? name : name()
        return (
          <div key={key} className="contents">
            <dt className="font-mono font-semibold">{key}</dt>
            <dd className="text-muted">{does()}</dd>
          </div>
        )
      })}
    </dl>
  )
}

import { useRef, useState } from 'react'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { GRADING_RUNS } from '../../runtime/challenge-grading/grade.ts'
import { Button } from '../../ui/components/Button.tsx'
import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { downloadText, toSafeFileName } from '../../ui/browser/download.ts'
import { useOpener } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { TextArea } from '../../ui/components/TextArea.tsx'
import { tableToCsv } from '../../ui/browser/table-export.ts'
import { takeFile, takeLinks, useHandIns, type HandIn } from './submissions-store.ts'
import { openAnew } from './open.ts'
import { showPanel } from './state.ts'
import { strings } from './strings.ts'

/** The programs that a class has handed in for a rung, each judged in its runs. */
export function Submissions({ rung }: { rung: Challenge }) {
  const handIns = useHandIns(({ all }) => all).filter((each) => each.rung === rung)
  const [text, setText] = useState('')
  const field = useRef<HTMLInputElement>(null)
  const judged = handIns.filter(({ result }) => result !== undefined)
  const holding = judged.filter(({ held }) => held === GRADING_RUNS).length
  return (
    <DrawerPanel title={strings.handIns()} onClose={() => showPanel(null)}>
      <TextArea
        label={strings.paste()}
        hint={strings.howJudged({ count: GRADING_RUNS })}
        value={text}
        onChange={setText}
      />
      <div className="my-2 flex flex-wrap gap-2 text-14">
        <Button variant="outline" disabled={text === ''} onClick={() => takeLinks(rung, text) > 0 && setText('')}>
          {strings.judgeLinks()}
        </Button>
        <Button variant="outline" onClick={() => field.current?.click()}>
          {strings.chooseFiles()}
        </Button>
        {judged.length > 0 && (
          <Button variant="outline" onClick={() => saveTable(rung, handIns)}>
            {strings.saveTable()}
          </Button>
        )}
      </div>
      <input
        ref={field}
        hidden
        multiple
        type="file"
        onChange={({ target }) => [...(target.files ?? [])].forEach((file) => void takeFile(rung, file))}
      />
      <output className="block font-semibold">
        {strings.handInTally({ all: handIns.length, judged: judged.length, holding })}
      </output>
      <ol>
        {handIns.map((handIn) => (
          <Row key={handIn.key} handIn={handIn} />
        ))}
      </ol>
    </DrawerPanel>
  )
}

function Row({ handIn: { name, why, result, run } }: { handIn: HandIn }) {
  const opener = useOpener()
  const open = (scenario: Scenario) =>
    opener.workspace(async () => ({ ...(await openAnew(scenario)), hasCustomText: true }))
  return (
    <li className="border-b border-line py-2 text-14 wrap-anywhere">
      <p className="text-15 font-bold">{name}</p>
      <p>{result ?? strings.waits()}</p>
      {why !== undefined && <p className="text-muted">{why}</p>}
      {run && (
        <Button variant="link" className="-ms-1" onClick={() => void open(run)}>
          {strings.openOf({ name })}
        </Button>
      )}
    </li>
  )
}

function saveTable({ title }: Challenge, handIns: readonly HandIn[]): void {
  const head = [strings.who(), strings.runsHeld(), strings.verdict(), strings.theirWords()]
  const rows = handIns.map(({ name, held = '', result = strings.waits(), why = '' }) => [
    name,
    String(held),
    result,
    why,
  ])
  downloadText(toSafeFileName(translate(title), 'csv'), tableToCsv([head, ...rows]), 'text/csv')
}

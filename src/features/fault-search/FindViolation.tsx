import { useEffect, useRef, useState } from 'react'
import { loadScenario } from '../../content/scenario-registry.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { SettingUnderTest } from '../../runtime/fault-search/setting-under-test.ts'
import type { Counterexample, SearchRequest } from '../../runtime/fault-search/search.ts'
import {
  buildCounterexampleReport,
  describeSearchProgress,
} from '../../view-model/narration/search/counterexample-report.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, useWorkspace } from '../../ui/state/usePlayer.ts'
import { createCustomWorkspace } from '../../ui/state/custom-workspace.ts'
import { addFix } from '../lesson/fix.tsx'
import { SearchButton } from './SearchButton.tsx'
import { useSearch } from './useSearch.ts'
import { strings } from './strings.ts'

interface FindAWayProps {
  readonly scenario: Scenario
  /** Left out: all rules are on, and anything that breaks will do. */
  readonly suspect?: SettingUnderTest
  /** What people call the suspect. */
  readonly name?: string
}

/** Beside a rule that is off or a setting that was turned: the shortest story in which that breaks a promise. */
export function FindViolation({ scenario, suspect, name }: FindAWayProps) {
  const quest = { scenario, underTest: suspect }
  const search = useSearch<Counterexample>(async (seeker, seed, tell) =>
    seeker.breakIt(quest, suspect ? await libraryOf(quest.scenario.protocol) : [], seed, tell),
  )
  const { state } = search
  return (
    <div className="mt-2">
      {!suspect && <p className="mt-4 mb-2 text-14">{strings.allOn()}</p>}
      {state?.is === 'found' ? (
        <Story found={state.found} quest={quest} />
      ) : (
        <SearchButton search={search} label={strings.find()} name={name && strings.findWithout({ suspect: name })}>
          {state && state.stage !== 'shrinking' && (
            <p className="font-semibold text-ink">{describeSearchProgress(state, false)}</p>
          )}
          {state && <p>{strings[state.stage]()}</p>}
        </SearchButton>
      )}
    </div>
  )
}

async function libraryOf(protocol: string): Promise<readonly Scenario[]> {
  const { scenarioCards: shelf } = await import('../../content/scenario-cards.ts')
  return Promise.all([...shelf.values()].filter((each) => each.protocol === protocol).map(({ id }) => loadScenario(id)))
}

function Story({ found, quest }: { found: Counterexample; quest: SearchRequest }) {
  const { protocol, player } = useWorkspace()
  const opener = useOpener()
  const [{ headline, steps, why, remarks, scenario }] = useState(() =>
    buildCounterexampleReport(found, quest, protocol, player.run().plan.budget),
  )
  const box = useRef<HTMLElement>(null)
  // It takes the place of the button that was pressed. Whoever has gone on meanwhile is left alone.
  useEffect(() => {
    if (document.activeElement !== document.body) return
    box.current?.focus({ preventScroll: true })
    box.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  const open = (story: Scenario, isCompared: boolean) =>
    void opener.workspace(async () => {
      const work = await createCustomWorkspace(story, protocol)
      if (isCompared) addFix(work)
      work.player.play()
      useUi.setState({ tab: 'evidence', isInspectorOpen: false })
      return work
    })
  return (
    <section
      ref={box}
      tabIndex={-1}
      aria-label={strings.story()}
      className="rounded-card border-[1.5px] border-lost bg-bg p-3 text-14 outline-none"
    >
      <p className="font-bold">{headline}</p>
      <ol className="my-2 grid grid-cols-[auto_1fr] gap-x-3 gap-y-0.5 empty:hidden">
        {steps.map(({ index: place, time, what }) => (
          <li key={place} className="col-span-2 grid grid-cols-subgrid">
            <span className="text-end font-mono text-13 whitespace-nowrap text-muted">{time}</span>
            <span className="min-w-0 wrap-break-word">{what}</span>
          </li>
        ))}
      </ol>
      <p className="font-semibold text-lost">{why}</p>
      <div className="my-2 flex flex-wrap gap-2">
        <Button variant="filled" onClick={() => open(scenario, false)}>
          {strings.watch()}
        </Button>
        {quest.underTest && (
          <Button variant="outline" onClick={() => open(scenario, true)}>
            {strings[quest.underTest.current.rule === undefined ? 'besideKnob' : 'besideRule']()}
          </Button>
        )}
      </div>
      {remarks.map((remark) => (
        <p key={remark} className="mt-1 text-13 text-muted">
          {remark}
        </p>
      ))}
    </section>
  )
}

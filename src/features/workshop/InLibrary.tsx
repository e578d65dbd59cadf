import { useMemo, useState } from 'react'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Select } from '../../ui/components/Select.tsx'
import { useOpener, useWorkspace } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { inPlace } from './substitute-program.ts'
import { openAnew } from './open.ts'
import { showPanel, showSide } from './state.ts'
import { strings } from './strings.ts'

/** The scenarios of the library in which the program of the run that is shown can take the place of the protocol. */
export function InLibrary() {
  const [library, setLibrary] = useState<readonly Scenario[]>()
  const load = async () => setLibrary(await Promise.all(scenarioIds.map((id) => loadScenario(id))))
  if (library) return <Fitting library={library} />
  return (
    <Button variant="outline" className="mt-2 text-14" onClick={() => void load()}>
      {strings.inLibrary()}
    </Button>
  )
}

function Fitting({ library }: { library: readonly Scenario[] }) {
  const { protocol, hasCustomText: hasSentWords = false } = useWorkspace()
  const opener = useOpener()
  const timers = Object.keys(protocol.source?.handlers ?? {}).flatMap((name) => /^timer (.+)/.exec(name)?.[1] ?? [])
  const [election, setElection] = useState(timers.find((name) => /elect|silence/i.test(name)) ?? '')
  const fitting = useMemo(
    () =>
      library.flatMap((given) => {
        const placed = inPlace(given, protocol, election || undefined)
        return placed ? [{ id: given.id, title: given.title, ...placed }] : []
      }),
    [library, protocol, election],
  )
  const open = (scenario: Scenario) => {
    showPanel(null)
    showSide('run')
    void opener.workspace(async () => ({ ...(await openAnew(scenario)), hasCustomText: hasSentWords }))
  }
  return (
    <div className="mt-3 text-14">
      <output className="block">{fitting.length > 0 ? strings.fitting() : strings.noneFits()}</output>
      {timers.length > 0 && (
        <Select
          label={strings.electionTimer()}
          options={[{ id: '', title: strings.noTimer() }, ...timers.map((id) => ({ id, title: id }))]}
          value={election}
          onChange={setElection}
        />
      )}
      <ul>
        {fitting.map(({ id, title, scenario, leftOut }) => (
          <li key={id} className="border-b border-line">
            <button type="button" className="min-h-11 w-full py-1 text-start" onClick={() => open(scenario)}>
              <span className="block text-15 font-semibold">
                {id} {translate(title)}
              </span>
              {leftOut > 0 && <span className="text-muted">{strings.leftOut({ count: leftOut })}</span>}
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}

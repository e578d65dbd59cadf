import { Suspense, use, useMemo } from 'react'
import { loadProtocolTitles } from '../../../content/protocol-registry.ts'
import type { Protocol } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { hasExtraDelays } from '../../../runtime/batch/jitter.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { withSetting } from '../../../core/engine/setting.ts'
import { ConfigWarnings, ProtocolKnobs } from '../../../ui/components/knobs/ProtocolKnobs.tsx'
import { chooseProtocol, goOnWith, startAnew } from '../begin.ts'
import { actsOn } from '../board/commands.ts'
import { change, useDraft } from '../draft.ts'
import { useBuilding } from '../state.ts'
import { strings } from '../strings.ts'
import { SelectRow, TextField, NumberRow, RangeRow } from '../../../ui/components/form-fields.tsx'
import { Selected } from './Selected.tsx'
import { setNetwork, setRegionDelay, usualDelay } from '../edits/links.ts'
import { regionsOf } from '../edits/listed.ts'
import { omit } from '../../../lib/omit.ts'
import { addOp, operationsOf } from '../edits/workload.ts'
import { Request } from './Request.tsx'

/** All of the scenario that is not drawn on the board. */
export function Settings({ plan }: { plan: Plan }) {
  const { scenario, protocol, config } = plan
  const selected = useBuilding((building) => building.selected)
  const acts = useMemo(() => actsOn(plan, () => new Map()), [plan])
  return (
    <>
      {selected !== null && <Selected id={selected} plan={plan} acts={acts} />}
      <Section title={strings.scenario()}>
        <TextField
          label={strings.title()}
          value={scenario.title}
          onChange={(title) => change((before) => ({ ...before, title: title || strings.ownTitle() }))}
        />
        {/* As high as what it waits for: what is below must not move away from under a pointer. */}
        <Suspense fallback={<ProtocolChoice protocol={protocol} titles={new Map()} />}>
          <AllProtocols protocol={protocol} />
        </Suspense>
        <ConfigWarnings plan={plan} config={config} servers={plan.nodes.filter(({ client }) => !client).length} />
        <Others shown={scenario} />
      </Section>
      <Workload plan={plan} />
      <Story plan={plan} />
      <Network scenario={scenario} />
      <Section title={strings.run()}>
        <NumberRow
          label={strings.end()}
          unit={strings.ms()}
          value={scenario.endMs}
          min={1}
          onChange={(endMs) => change((before) => ({ ...before, endMs }))}
        />
        <NumberRow
          label={strings.pace()}
          unit={strings.paceUnit()}
          value={Math.round(plan.pace * 100) / 100}
          min={0.001}
          onChange={(pace) => change((before) => ({ ...before, pace }))}
        />
        <NumberRow
          label={strings.seed()}
          value={scenario.seed}
          max={Number.MAX_SAFE_INTEGER}
          onChange={(seed) => change((before) => ({ ...before, seed: Math.round(seed) }))}
        />
      </Section>
      <ProtocolKnobs
        protocol={protocol}
        config={config}
        onSet={(setting) => change((before) => withSetting(before, setting))}
      />
    </>
  )
}

/** Another cluster in place of this one, which is kept. */
function Others({ shown }: { shown: Scenario }) {
  const earlier = useDraft((drafting) => drafting.earlier)
  return (
    <div className="-ms-3 mt-1 flex flex-col items-start">
      <Button className="text-14" onClick={startAnew}>
        {strings.startAnew()}
      </Button>
      {earlier
        .filter(({ scenario }) => scenario !== shown)
        .map((draft, place) => (
          // oxlint-disable-next-line react/no-array-index-key -- two may have the same name: one is the later
          <Button key={place} className="text-start text-14" onClick={() => goOnWith(draft)}>
            {strings.goOnWith({ title: draft.scenario.title, protocol: translate(draft.protocol.title) })}
          </Button>
        ))}
    </div>
  )
}

const AllProtocols = ({ protocol }: { protocol: Protocol }) => (
  <ProtocolChoice protocol={protocol} titles={use(loadProtocolTitles())} />
)

function ProtocolChoice({ protocol, titles }: { protocol: Protocol; titles: ReadonlyMap<string, string> }) {
  const all = new Map(titles).set(protocol.id, protocol.title)
  const choices = [...all].map(([value, title]) => ({ value, label: translate(title) }))
  return (
    <SelectRow
      label={strings.protocol()}
      value={protocol.id}
      choices={choices.toSorted((a, b) => a.label.localeCompare(b.label))}
      onChange={(other) => void chooseProtocol(other)}
    />
  )
}

/** What it brought along from the run that it was made of. */
function Story({ plan: { scenario } }: { plan: Plan }) {
  const { script, stops = [] } = scenario
  return (
    <Section title={strings.story()}>
      {script.length === 0 && stops.length === 0 && <p className="text-14 text-muted">{strings.noStory()}</p>}
      {script.length > 0 && (
        <Kept
          what={strings.faults({ count: script.length })}
          label={strings.dropFaults()}
          onDrop={() => change((before) => ({ ...before, script: [] }))}
        />
      )}
      {stops.length > 0 && (
        <Kept
          what={strings.stops({ count: stops.length })}
          label={strings.dropStops()}
          onDrop={() => change((before) => omit(before, 'stops'))}
        />
      )}
    </Section>
  )
}

function Kept({ what, label, onDrop }: { what: string; label: string; onDrop: () => void }) {
  return (
    <p className="flex items-center justify-between gap-3 border-b border-line text-14">
      {what}
      <Button className="text-14" aria-label={label} onClick={onDrop}>
        {strings.drop()}
      </Button>
    </p>
  )
}

/** What all links have that have nothing of their own, and how far regions are apart. */
function Network({ scenario }: { scenario: Scenario }) {
  const regions = regionsOf(scenario)
  const pairs = regions.flatMap((a, i) => regions.slice(i + 1).map((b) => [a, b] as const))
  return (
    <>
      <Section title={strings.network()}>
        <RangeRow
          label={strings.delay()}
          unit={strings.ms()}
          value={usualDelay(scenario)}
          onChange={(delayMs) => change((before) => setNetwork(before, { delayMs }))}
        />
        <RangeRow
          label={strings.clientDelay()}
          unit={strings.ms()}
          value={usualDelay(scenario, { client: true })}
          onChange={(clientDelayMs) => change((before) => setNetwork(before, { clientDelayMs }))}
        />
        {hasExtraDelays(scenario.network) && <p className="text-14 text-muted">{strings.extraDelays()}</p>}
        <NumberRow
          label={strings.loss()}
          unit={strings.percent()}
          value={scenario.network?.lossPct ?? 0}
          max={100}
          onChange={(lossPct) => change((before) => setNetwork(before, { lossPct }))}
        />
      </Section>
      <Section title={strings.regions()}>
        {pairs.length === 0 && <p className="text-14 text-muted">{strings.noRegions()}</p>}
        {pairs.map(([a, b]) => (
          <RangeRow
            key={`${a} ${b}`}
            label={strings.between({ a, b })}
            unit={strings.ms()}
            value={usualDelay(scenario, { region: a }, { region: b })}
            onChange={(delayMs) => change((before) => setRegionDelay(before, a, b, delayMs))}
          />
        ))}
      </Section>
    </>
  )
}

/** What is asked for, by whom and when. */
function Workload({ plan }: { plan: Plan }) {
  const { workload, scenario, protocol } = plan
  return (
    <Section title={strings.workload()}>
      {workload.length === 0 && <p className="text-14 text-muted">{strings.nothingAsked()}</p>}
      <ul>
        {workload.map((line, place) => (
          // oxlint-disable-next-line react/no-array-index-key -- a request has no name: it is the first, the second, …
          <li key={place}>
            <Request plan={plan} line={line} place={place} />
          </li>
        ))}
      </ul>
      {operationsOf(scenario, protocol).length > 0 && (
        <Button variant="outline" className="mt-3 text-14" onClick={() => change(addOp)}>
          {strings.addLine()}
        </Button>
      )}
    </Section>
  )
}

import type { Plan } from '../../../core/engine/plan.ts'
import type { OpSpec } from '../../../core/engine/scenario.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { canDirectClientTo, formatServerArgument, parseNodeIds } from '../../../view-model/scene/request-targets.ts'
import { formatRequest, parseOpValue, formatOpValue } from '../../../view-model/scene/format-requests.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { change } from '../draft.ts'
import { omit } from '../../../lib/omit.ts'
import {
  asOperation,
  asTiming,
  changeOp,
  operationsOf,
  removeOp,
  timingOf,
  type Timing,
  completed,
  namedBy,
} from '../edits/workload.ts'
import { strings } from '../strings.ts'
import { SelectRow, TextField, NumberRow } from '../../../ui/components/form-fields.tsx'
import type { ServerArgument } from '../../../core/engine/protocol.ts'
import { CheckboxGroup } from '../../../ui/components/CheckboxGroup.tsx'

interface RequestProps {
  readonly plan: Plan
  readonly line: OpSpec
  readonly place: number
}

/** One line of the workload as a sentence, and open, all that there is to say about it. */
export function Request({ plan, line, place }: RequestProps) {
  const { scenario, protocol, nodes } = plan
  const operation = protocol.operations.find(({ op }) => op === line.op)
  const operations = [...new Set([...operationsOf(scenario, protocol), ...(operation ? [operation] : [])])]
  const replace = (next: OpSpec) => change((before) => changeOp(before, place, () => next))
  const set = (next: OpSpec) => replace(operation ? completed(scenario, operation, next) : next)
  const isClients = operation?.by === 'client'
  // Where nobody ever takes over, the first server leads.
  const isFirsts = operation?.leaderOnly && protocol.leaderTitle === null
  const asking = nodes.filter(({ client }) => client === isClients).slice(0, isFirsts ? 1 : undefined)
  const asked = nodes.filter(
    ({ id, client }) =>
      !client && (id === line.to || canDirectClientTo(line.client ?? asking[0]?.id ?? '', id, plan, plan.config)),
  )
  const named = ({ id, name }: (typeof nodes)[number]) => ({ value: id, label: name })
  return (
    <details className="border-b border-line">
      <summary className="flex min-h-11 cursor-pointer items-center gap-2 text-14">
        <Icon name="chevron" size={18} />
        {sentence(line, plan)}
      </summary>
      <div className="ms-6 pb-3">
        <SelectRow
          label={strings.who()}
          value={(isClients ? line.client : line.node) ?? ''}
          choices={asking.map(named)}
          onChange={(id) => set({ ...line, ...(isClients ? { client: id } : { node: id }) })}
        />
        <SelectRow
          label={strings.operation()}
          value={line.op}
          choices={operations.map(({ op, label }) => ({ value: op, label: translate(label) }))}
          onChange={(op) => {
            const next = operations.find((each) => each.op === op)
            if (next) replace(asOperation(scenario, line, next))
          }}
        />
        {operation?.serverArgument && (
          <Named names={operation.serverArgument} whom={namedBy(operation, line, scenario)} {...{ plan, line, set }} />
        )}
        {operation?.takes.includes('key') && (!operation.serverArgument || operation.serverArgument.in === 'value') && (
          <TextField
            label={strings.key()}
            value={line.key ?? ''}
            onChange={(key) => set(key === '' ? omit(line, 'key') : { ...line, key })}
          />
        )}
        {operation?.takes.includes('value') && operation.serverArgument?.in !== 'value' && (
          <TextField
            label={strings.value()}
            value={line.value === undefined ? '' : formatOpValue(line.value)}
            placeholder={strings.valueHint()}
            onChange={(text) => set(text === '' ? omit(line, 'value') : { ...line, value: parseOpValue(text) })}
          />
        )}
        {isClients && asked.length > 0 && (
          <SelectRow
            label={strings.to()}
            value={line.to ?? ''}
            choices={[{ value: '', label: strings.anybody() }, ...asked.map(named)]}
            onChange={(to) => set(to === '' ? omit(line, 'to') : { ...line, to })}
          />
        )}
        <Times line={line} endMs={scenario.endMs} set={set} />
        <Button className="-ms-3 mt-1 text-14" onClick={() => change((before) => removeOp(before, place))}>
          <Icon name="trash" size={18} />
          {strings.removeLine()}
        </Button>
      </div>
    </details>
  )
}

interface TimesProps {
  readonly line: OpSpec
  readonly endMs: number
  readonly set: (line: OpSpec) => void
}

function Times({ line, endMs, set }: TimesProps) {
  const timing = timingOf(line)
  const choices: readonly { readonly value: Timing; readonly label: string }[] = [
    { value: 'once', label: strings.once() },
    { value: 'every', label: strings.every() },
    { value: 'poisson', label: strings.poisson() },
  ]
  return (
    <>
      <SelectRow
        label={strings.when()}
        value={timing}
        choices={choices}
        onChange={(value) => set(asTiming(line, value as Timing))}
      />
      <NumberRow
        label={timing === 'every' ? strings.first() : strings.at()}
        unit={strings.ms()}
        value={line.atMs ?? 0}
        onChange={(atMs) => set({ ...line, atMs })}
      />
      {timing === 'every' && (
        <NumberRow
          label={strings.pause()}
          unit={strings.ms()}
          value={line.every ?? 1}
          min={1}
          onChange={(every) => set({ ...line, every })}
        />
      )}
      {timing === 'poisson' && (
        <NumberRow
          label={strings.rate()}
          unit={strings.perSecond()}
          value={line.poissonPerSecond ?? 1}
          min={0.001}
          max={1000}
          onChange={(poissonPerSecond) => set({ ...line, poissonPerSecond })}
        />
      )}
      {timing !== 'once' && (
        <NumberRow
          label={strings.until()}
          unit={strings.ms()}
          value={line.untilMs ?? endMs}
          onChange={(untilMs) => set({ ...line, untilMs })}
        />
      )}
    </>
  )
}

function sentence(line: OpSpec, plan: Plan): string {
  const text = requestAt(line, plan)
  return (line.atMs ?? 0) > plan.scenario.endMs ? strings.lineLate({ line: text }) : text
}

function requestAt(line: OpSpec, plan: Plan): string {
  const { label = line.op, serverArgument: names } = plan.protocol.operations.find(({ op }) => op === line.op) ?? {}
  const who = getNodeName(plan, line.client ?? line.node ?? '')
  const what =
    names && names.in !== 'pair'
      ? formatRequest(line, plan)
      : line.key === undefined
        ? translate(label)
        : strings.what({ operation: translate(label), key: formatServerArgument(line.key, plan) })
  switch (timingOf(line)) {
    case 'once':
      return strings.lineOnce({ who, what, at: line.atMs ?? 0 })
    case 'every':
      return strings.lineEvery({ who, what, every: line.every ?? 0 })
    case 'poisson':
      return strings.linePoisson({ who, what, rate: line.poissonPerSecond ?? 0 })
  }
}

interface NamedProps {
  readonly names: ServerArgument
  readonly whom: readonly string[]
  readonly plan: Plan
  readonly line: OpSpec
  readonly set: (line: OpSpec) => void
}

/** The servers that it is about, by their names. */
function Named({ names, whom, plan, line, set }: NamedProps) {
  const choicesOf = (values: readonly string[]) =>
    values.map((value) => ({ value, label: formatServerArgument(value, plan) }))
  const label = translate(names.label)
  if (names.in === 'value') {
    return (
      <div className="border-b border-line py-2 text-14">
        <CheckboxGroup
          label={label}
          options={choicesOf(whom)}
          selected={parseNodeIds(line.value)}
          onChange={(value) => set({ ...line, value })}
        />
      </div>
    )
  }
  const { key = '' } = line
  return (
    <SelectRow
      label={label}
      value={key}
      // What a text had named stays until something else is chosen.
      choices={choicesOf(whom.includes(key) ? whom : [key, ...whom])}
      onChange={(next) => set({ ...line, key: next })}
    />
  )
}

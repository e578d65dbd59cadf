import { useId } from 'react'
import type { Plan } from '../../core/engine/plan.ts'
import { joinWithCommas } from '../../view-model/scene/display-names.ts'
import { getParameterScale, type SweepParameter } from '../../runtime/batch/parameters.ts'
import { getAxisSettings } from '../../runtime/batch/sweep-grid.ts'
import type { SweepRange } from '../../runtime/batch/sweep-values.ts'
import {
  getParameterName,
  getParameterNotes,
  formatCurrentParameterValue,
  formatParameterValue,
} from '../../view-model/narration/parameter-labels.ts'
import { NumberInput } from '../../ui/components/knobs/ProtocolKnobs.tsx'
import type { DialChoice } from './store.ts'
import { dialsOnPage, STEPS_MOST, type ChosenTurn } from './sweep.ts'
import { strings } from './texts.ts'

interface DialsProps {
  readonly plan: Plan
  readonly turns: readonly ChosenTurn[]
  readonly onChoose: (chosen: readonly DialChoice[]) => void
}

/** The dial along the axis; once there is one, a second that makes several curves. */
export function ParameterPicker({ plan, turns, onChoose }: DialsProps) {
  const dials = dialsOnPage(plan)
  const [first, second] = turns
  const kept = (turn: ChosenTurn): DialChoice => ({ id: turn.parameter.id, span: turn.span })
  const chooseFirst = (choice: DialChoice | undefined) => {
    const sets = dials.find(({ id }) => id === choice?.id)?.conflictKey
    onChoose(choice ? [choice, ...(second && second.parameter.conflictKey !== sets ? [kept(second)] : [])] : [])
  }
  return (
    <>
      <OneDial place={0} plan={plan} dials={dials} turn={first} onChoose={chooseFirst} />
      {first && (
        <OneDial
          place={1}
          plan={plan}
          dials={dials.filter(({ conflictKey: sets }) => sets !== first.parameter.conflictKey)}
          turn={second}
          onChoose={(choice) => onChoose([kept(first), ...(choice ? [choice] : [])])}
        />
      )}
    </>
  )
}

interface OneDialProps {
  readonly place: 0 | 1
  readonly plan: Plan
  readonly dials: readonly SweepParameter[]
  readonly turn: ChosenTurn | undefined
  readonly onChoose: (choice: DialChoice | undefined) => void
}

const groupOf = ({ target: { kind } }: SweepParameter) =>
  kind === 'knob' ? 'ofKnobs' : kind === 'line' ? 'ofScript' : 'ofNetwork'

function OneDial({ place, plan, dials, turn, onChoose }: OneDialProps) {
  const id = useId()
  return (
    <div className={place > 0 ? 'mt-3' : ''}>
      <label htmlFor={id} className="mb-1 block text-13 text-muted">
        {place === 0 ? strings.dial() : strings.secondDial()}
      </label>
      <select
        id={id}
        className="many-select"
        value={turn?.parameter.id ?? ''}
        onChange={({ target: { value } }) => onChoose(value === '' ? undefined : { id: value })}
      >
        <option value="">{place === 0 ? strings.noDial() : strings.noSecondDial()}</option>
        {[...new Set(dials.map(groupOf))].map((group) => (
          <optgroup key={group} label={strings[group]()}>
            {dials
              .filter((dial) => groupOf(dial) === group)
              .map((dial) => (
                <option key={dial.id} value={dial.id}>
                  {strings.dialNow({
                    dial: getParameterName(dial, plan),
                    value: formatCurrentParameterValue(dial),
                  })}
                </option>
              ))}
          </optgroup>
        ))}
      </select>
      {turn && (
        <>
          <SpanFields
            turn={turn}
            name={getParameterName(turn.parameter, plan)}
            stepsMost={STEPS_MOST[place]}
            onChange={(span) => onChoose({ id: turn.parameter.id, span })}
          />
          <p className="mt-1 text-13 text-muted">
            {[
              ...getParameterNotes(turn.parameter, plan),
              strings.playedAt({ values: joinWithCommas(getAxisSettings(turn).map(formatParameterValue)) }),
            ].join(' ')}
          </p>
        </>
      )}
    </div>
  )
}

interface SpanProps {
  readonly turn: ChosenTurn
  readonly name: string
  readonly stepsMost: number
  readonly onChange: (span: SweepRange) => void
}

function SpanFields({ turn: { parameter: dial, span }, name, stepsMost, onChange }: SpanProps) {
  const scale = getParameterScale(dial)
  if (!scale || !span) return null
  return (
    <div className="many-span">
      {(['from', 'to', 'steps'] as const).map((field) => (
        <div key={field}>
          <span aria-hidden="true">{strings[field]()}</span>
          <NumberInput
            label={strings.ofDial({ dial: name, field: strings[field]() })}
            knob={field === 'steps' ? { min: 2, max: stepsMost } : scale}
            value={span[field]}
            onChange={(value) => onChange({ ...span, [field]: field === 'steps' ? Math.round(value) : value })}
          />
        </div>
      ))}
    </div>
  )
}

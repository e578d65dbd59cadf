import { useState } from 'react'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import type { ExerciseGoal } from '../../../runtime/lecture/lecture.ts'
import { translate } from '../../../lib/i18n.ts'
import { Select } from '../../../ui/components/Select.tsx'
import { TextArea } from '../../../ui/components/TextArea.tsx'
import { getMetricLabel } from '../../../view-model/narration/format-metrics.ts'
import {
  expectationOf,
  isMeasured,
  limits,
  wishOf,
  type Limit,
  type Wish,
  sentenceOf,
  type Judges,
} from './goal-options.ts'
import { strings } from './strings.ts'

interface GoalFormProps {
  readonly goal: ExerciseGoal
  readonly judges: Judges
  readonly onChange: (goal: ExerciseGoal) => void
}

const LONGEST = inputLimits.lineChars
const FAULTS = [0, 1, 2, 3, 4, 5]
const select = 'h-11 min-w-0 max-w-full rounded-cell border-[1.5px] border-border bg-bg px-2 text-16 font-normal'

/** The sentence, what must come about, and with how many faults. Each change is kept at once. */
export function GoalForm({ goal, judges, onChange }: GoalFormProps) {
  const { say, reached } = goal
  const [written, setWritten] = useState<string>()
  const wish = wishAmong(judges, reached)
  // Which faults it may be done with was said of the goal that it was.
  const { faultKinds: _kinds, keepsFaults: _keeps, ...own } = reached
  const choose = (next: Wish) => {
    const now = { ...own, expect: [expectationOf(next)] }
    const isOurs = say === sentenceOf(reached, judges)
    onChange({ say: isOurs ? sentenceOf(now, judges) : say, reached: now })
  }
  const write = (text: string) => {
    setWritten(text)
    onChange({ say: text.trim() || sentenceOf(reached, judges), reached })
  }
  const { faultsMax } = reached
  return (
    <div className="mt-2 flex flex-col gap-3" onBlur={() => setWritten(undefined)}>
      <TextArea label={strings.goal()} maxLength={LONGEST} value={written ?? say} onChange={write} />
      <label className="flex flex-col gap-1 text-14 font-semibold">
        {strings.wanted()}
        <select
          className={select}
          value={wish ? keyOf(wish) : ''}
          onChange={({ target }) => {
            const [kind = '', id = ''] = target.value.split(' ')
            if (kind === 'measure') choose({ kind: 'least', id, amount: 1 })
            else if (kind === 'breaks' || kind === 'holds') choose({ kind, id })
          }}
        >
          {!wish && <option value="">{strings.asSet()}</option>}
          {(['breaks', 'holds'] as const).map((kind) => (
            <optgroup key={kind} label={strings[kind]()}>
              {judges.verdicts.map(({ check, title }) => (
                <option key={check} value={`${kind} ${check}`}>
                  {strings[kind === 'breaks' ? 'isBroken' : 'isKept']({ promise: translate(title) })}
                </option>
              ))}
            </optgroup>
          ))}
          <optgroup label={strings.measured()}>
            {Object.keys(judges.measures).map((id) => (
              <option key={id} value={`measure ${id}`}>
                {getMetricLabel(id, judges.protocol.metrics)}
              </option>
            ))}
          </optgroup>
        </select>
      </label>
      {wish && isMeasured(wish) && (
        <div className="flex gap-2">
          <select
            aria-label={strings.how()}
            className={select}
            value={wish.kind}
            onChange={({ target }) => choose({ ...wish, kind: target.value as Limit })}
          >
            {limits.map((limit) => (
              <option key={limit} value={limit}>
                {strings[limit]()}
              </option>
            ))}
          </select>
          <Amount key={wish.id} amount={wish.amount} onChange={(amount) => choose({ ...wish, amount })} />
        </div>
      )}
      <Select
        label={strings.faults()}
        options={[
          ...[...new Set([...FAULTS, faultsMax ?? 0])].map((count) => ({
            id: String(count),
            title: String(count),
          })),
          { id: '', title: strings.anyNumber() },
        ]}
        value={String(faultsMax ?? '')}
        onChange={(count) => {
          const { faultsMax: _, ...rest } = reached
          onChange({ say, reached: count === '' ? rest : { ...rest, faultsMax: Number(count) } })
        }}
        className="font-semibold"
      />
    </div>
  )
}

/** Undefined where nothing of the kind is said of this run, too. */
function wishAmong({ verdicts, measures }: Judges, reached: ExerciseGoal['reached']): Wish | undefined {
  const wish = wishOf(reached)
  const isThere = wish && (isMeasured(wish) ? wish.id in measures : verdicts.some(({ check }) => check === wish.id))
  return isThere ? wish : undefined
}

const keyOf = (wish: Wish) => `${isMeasured(wish) ? 'measure' : wish.kind} ${wish.id}`

/** While it is written it may be anything. */
function Amount({ amount, onChange }: { amount: number; onChange: (amount: number) => void }) {
  const [written, setWritten] = useState(String(amount))
  return (
    <input
      type="number"
      step="any"
      aria-label={strings.amount()}
      className={`${select} w-24`}
      value={written}
      onChange={({ target }) => {
        setWritten(target.value)
        if (target.value !== '' && Number.isFinite(target.valueAsNumber)) onChange(target.valueAsNumber)
      }}
    />
  )
}

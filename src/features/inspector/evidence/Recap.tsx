import type { Player } from '../../../runtime/player/player.ts'
import { getStopKey, getActiveStops } from '../../../runtime/player/stops.ts'
import { translate } from '../../../lib/i18n.ts'
import { Section } from '../../../ui/components/Section.tsx'
import { withNonBreakingOperators } from '../../../ui/browser/non-breaking-spaces.ts'
import { usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { outcomeOf, quoted } from '../../lesson/outcome.ts'
import { Moments } from './Moments.tsx'
import { strings } from './strings.ts'
import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { getCues } from '../../../runtime/player/pace.ts'

/** At the end of a told run: what it came to, and whether one had guessed it. */
export function Recap() {
  const { moments, guess } = usePlayerSelector(endOf)
  if (moments.length === 0) return null
  return (
    <Section title={strings.whatHappened()}>
      <Moments moments={moments} />
      {guess && (
        <p
          className={`mt-3 rounded-card px-4 py-3 font-semibold ${guess.isRight ? 'bg-committed-soft' : 'border border-border'}`}
        >
          {guess.isRight && (
            <span aria-hidden="true" className="float-end text-committed">
              ✓
            </span>
          )}
          {guess.words}
        </p>
      )}
    </Section>
  )
}

function endOf(player: Player) {
  const { plan } = player.run()
  if (player.getState().at < plan.endsAt) return { moments: [], guess: undefined }
  return {
    moments: whatHappened(plan).map(({ at, text: say, isBroken }) => ({
      key: String(at),
      at,
      words: withNonBreakingOperators(translate(say)),
      isBroken,
    })),
    guess: guessIn(player),
  }
}

function guessIn(player: Player) {
  const { answers } = player.session()
  const stop = getActiveStops(player.run().plan).find(
    (each) => each.options && typeof answers.get(getStopKey(each)) === 'number',
  )
  const answer = stop && answers.get(getStopKey(stop))
  if (!stop || answer === undefined) return undefined
  const { said, right } = outcomeOf({ stop, answer })
  if (!said || !right) return undefined
  const isRight = said.right === true
  return {
    isRight,
    words: isRight
      ? strings.guessRight()
      : strings.guessWrong({ said: quoted(said).answer, right: quoted(right).answer }),
  }
}

const MOST = 7

/**
 * The sentences of a told run that say what happened: first those that tell of a broken promise, then those of what the script did, then
 * the one at which the question was asked, then the others; in their order in time.
 */
function whatHappened(plan: Plan) {
  const beats = getCues(plan)
  const acts = new Set<Micros>(plan.script.map(({ atMs }) => msToMicros(atMs)))
  const question = (plan.scenario.stops ?? []).find(({ ask }) => ask !== undefined)?.when
  const asked = typeof question === 'number' ? beats.findLast(({ at }) => at <= msToMicros(question)) : undefined
  const weight = (beat: (typeof beats)[number]): number =>
    beat.isBroken ? 3 : acts.has(beat.at) ? 2 : beat === asked ? 1 : 0
  const kept = new Set(beats.toSorted((a, b) => weight(b) - weight(a)).slice(0, MOST))
  return beats.filter((beat) => kept.has(beat))
}

import { create } from 'zustand'
import { getRunStatus } from '../../../view-model/narration/run-status.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { Run } from '../../../runtime/run.ts'
import type { StopAnswer } from '../../../runtime/player/session.ts'
import type { Stop } from '../../../core/engine/scenario.ts'
import { translate } from '../../../lib/i18n.ts'
import { outcomeOf, quoted } from '../outcome.ts'
import { getGuaranteeList } from '../../../ui/state/guarantee-status.ts'
import { askAside } from '../aside.ts'
import { strings } from './strings.ts'

/** What somebody expects of their own act, before it has had its effect. */
interface Expected {
  readonly run: Run
  /** The promise that is to break; null: every promise is kept. */
  readonly check: string | null
  readonly answer: string
}

/** Another act is another run, and what was expected of this one is forgotten. */
export const useExpected = create<{ readonly expected: Expected | null }>()(() => ({ expected: null }))

/** A promise can still break: what will happen is open. */
export function canExpect(player: Player): boolean {
  const { primary: first, hasEnded: isOver } = getGuaranteeList(player)
  return !isOver && first.length > 0 && first.every(({ status: stands }) => stands !== 'broken')
}

/** The run waits for the answer, and goes on with it. */
export function askWhatWillHappen(player: Player): void {
  const run = player.run()
  const pledges = getGuaranteeList(player).primary
  const options = [strings.allKept(), ...pledges.map(({ title }) => strings.breaks({ promise: title }))]
  player.pause()
  askAside(player, {
    ask: strings.whatWillHappen(),
    about: strings.yourRun(),
    options,
    onAnswer(place) {
      if (place !== 'skip') {
        const check = pledges[place - 1]?.check ?? null
        useExpected.setState({ expected: { run, check, answer: options[place] ?? '' } })
      }
      player.play()
      return ''
    },
  })
}

/** Whether it came so, as soon as the run has shown that: at its end at the latest. Empty until then. */
export function cameSo({ run, check, answer }: Expected, player: Player): string {
  if (run !== player.run()) return ''
  const { at, moment } = player.getState()
  const { violated: broken, undecided } = getRunStatus(run, moment)
  const isMeant = (each: { readonly check: string }) => check === null || each.check === check
  if (broken.some(isMeant)) return strings[check === null ? 'cameOtherwise' : 'cameSo']({ answer })
  if (at < run.plan.endsAt) return ''
  if (undecided.some(isMeant)) return strings.stayedOpen({ answer })
  return strings[check === null ? 'cameSo' : 'cameOtherwise']({ answer })
}

/** Whether a guess about the story was right. It stands in another run, and its question is gone: so it is named. */
export function guessText(stop: Stop, answer: StopAnswer): string {
  const { said, right } = outcomeOf({ stop, answer })
  if (!said || !right) return ''
  return strings[said.right ? 'guessedRight' : 'guessedWrong']({
    ask: translate(stop.ask ?? ''),
    ...quoted(right),
  })
}

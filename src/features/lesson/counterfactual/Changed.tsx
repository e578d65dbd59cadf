import { useState } from 'react'
import { getUserEditsUpTo, hasExactlyOneEdit } from '../../../core/engine/user-edits.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Stop } from '../../../core/engine/scenario.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import { getLeadershipsUpTo } from '../../../view-model/narration/counterfactual/observable-state.ts'
import { withoutSpoilers, describeFinding } from '../../../view-model/narration/counterfactual/describe-finding.ts'
import type { Finding } from '../../../view-model/narration/counterfactual/claims.ts'
import { isFindingStillTrue, refreshFindingCounts } from '../../../view-model/narration/counterfactual/revalidate.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { simulateToTime } from '../../../runtime/player/session.ts'
import { getUnansweredQuestions } from '../../../runtime/player/stops.ts'
import { getCaption } from '../../../view-model/narration/caption.ts'
import { BigPlayButton } from '../../../ui/timeline/transport/BigPlayButton.tsx'
import { CaptionBox } from '../caption/CaptionBox.tsx'
import { LEAST_MS, useSteady } from '../caption/useSteady.ts'
import { standingOf } from '../attempt.ts'
import { GoalLine, useGoal } from '../GoalLine.tsx'
import { askAside, useOutcome } from '../aside.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { getRunStatus } from '../../../view-model/narration/run-status.ts'
import { usePlayer, usePlayerState, usePlayerSelector, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { bandOf, saysWhatCame } from './band.ts'
import { describeEditWithDuration } from '../../../view-model/narration/counterfactual/describe-action.ts'
import { askWhatWillHappen, cameSo, canExpect, guessText, useExpected } from './expected.ts'
import { backToStory } from './story.ts'
import { interventionIcons } from '../../../ui/timeline/lanes/intervention-icons.ts'
import { useLastEditEffect } from '../../../ui/timeline/counterfactual/useCounterfactual.ts'
import { strings } from './strings.ts'

/** In a run that somebody has acted upon: what they did, and what that has changed. */
export function Changed() {
  const player = usePlayer()
  const state = usePlayerState()
  const caption = usePlayerSelector(() => getCaption(player.run(), player.getState().moment))
  // The stage shows first what the act has done.
  const [isFresh] = useState(() => state.status === 'playing')
  const run = player.run()
  const { plan } = run
  const change = useLastEditEffect()?.finding
  const found = usePlayerSelector(() => change && refreshFindingCounts(change, run, player.getState().moment))
  const isPast = usePlayerSelector(() => found !== undefined && !isSoUntilRead(found, player))
  const leaders = usePlayerSelector(() => getLeadershipsUpTo(run, player.getState().moment).at(-1)?.leaders)
  const finding = isPast ? undefined : found
  const [question] = getUnansweredQuestions(plan, player.session())
  // What is so all the same would answer what the story still asks.
  const shown = finding && question ? withoutSpoilers(finding) : finding
  const last = getUserEditsUpTo(plan, state.at).at(-1)
  const { expected } = useExpected()
  const came = usePlayerSelector(() => (expected ? cameSo(expected, player) : ''))
  const guessed = useOutcome()
  const work = useWorkspace()
  const isSent = last !== undefined && work.sharedScript?.includes(last.intervention) === true
  const isGoal = useGoal() !== undefined
  const isReached = usePlayerSelector(() => {
    const standing = isGoal && standingOf(work)
    return standing && standing.kind === 'attempt' && standing.state === 'reached'
  })
  const hasBroken = (moment: Moment) =>
    getRunStatus(run, moment).violated.some(({ since = 0 }) => since > msToMicros(last?.intervention.atMs ?? 0))
  const isNews = usePlayerSelector(() => hasBroken(state.moment))
  const said = bandOf({
    did: last ? describeEditWithDuration(last, run, state.moment, isSent) : '',
    finding,
    change: shown && describeFinding(shown, plan, state.at >= plan.endsAt),
    caption,
    isOnlyAct: hasExactlyOneEdit(plan, state.at),
    isNews,
    hasQuestion: question !== undefined,
    isGoal,
    isReached,
    outcomes: [came, guessed],
  })
  const band = useSteady(
    { ...said, finding },
    (before) => {
      const { moment } = player.getState()
      const isSo = !before.finding || isFindingStillTrue(before.finding, run, moment)
      return isSo && (before.tone === 'broken' ? hasBroken(moment) : saysWhatCame(before.finding))
    },
    leaders?.join(),
    said.tone === 'broken' || saysWhatCame(finding),
  )
  const isBroken = band.tone === 'broken'
  const asked = band.asks ? question : undefined
  return (
    <CaptionBox
      tone={band.tone}
      isNew={isBroken ? band.isNew : isFresh}
      act={isBroken || !last ? undefined : last.isRemoved ? 'undo' : interventionIcons[last.intervention.do]}
      over={band.over}
      text={band.text}
      action={<WaysBack />}
    >
      {band.why || asked ? (
        <p className="said-why">
          {asked ? [band.why, strings.andWithout()].filter(Boolean).join(' ') : band.why}
          {asked && <Guess stop={asked} />}
        </p>
      ) : (
        !isGoal && <Expectation />
      )}
      {isGoal && <GoalLine />}
    </CaptionBox>
  )
}

/** While the run plays, what would be over before anybody has read it is not begun. */
function isSoUntilRead(found: Finding, player: Player): boolean {
  const run = player.run()
  const { status, at, moment, speed } = player.getState()
  if (status !== 'playing' || !isFindingStillTrue(found, run, moment)) return isFindingStillTrue(found, run, moment)
  const { pace, endsAt } = run.plan
  const then = simulateToTime(run.timeline, Math.min(at + Math.round(pace * speed * LEAST_MS), endsAt))
  return isFindingStillTrue(refreshFindingCounts(found, run, then), run, then)
}

/** Predict, then observe: also what one has done oneself. */
function Expectation() {
  const player = usePlayer()
  const { expected } = useExpected()
  const isOpen = usePlayerSelector(canExpect)
  if (expected?.run === player.run()) return <p className="said-why">{strings.youSay({ answer: expected.answer })}</p>
  return (
    isOpen && (
      <Button variant="link" className="said-link" onClick={() => askWhatWillHappen(player)}>
        {strings.whatWillHappen()}
      </Button>
    )
  )
}

function WaysBack() {
  const work = useWorkspace()
  const { player } = work
  const { canUndo, at } = usePlayerState()
  // At the beginning there is no way to go back.
  const isBegun = at > 0
  return (
    <>
      <BigPlayButton />
      {canUndo && (
        <Button variant={isBegun ? 'filled' : 'outline'} className="rounded-pill" onClick={() => player.undo()}>
          {strings.undo()} <span className="text-13 opacity-70 max-tablet:hidden">{strings.undoKey()}</span>
        </Button>
      )}
      {(isBegun || !canUndo) && (
        <Button variant="outline" onClick={() => backToStory(work)}>
          {strings.backToStory()}
        </Button>
      )}
    </>
  )
}

/** What would be without the act is what the story asks, so it is asked here. */
function Guess({ stop }: { stop: Stop }) {
  const player = usePlayer()
  const guess = () =>
    askAside(player, {
      ask: translate(stop.ask ?? ''),
      about: strings.inTheStory(),
      options: (stop.options ?? []).map(({ say }) => translate(say)),
      onAnswer(answer) {
        player.answerAuthored(stop, answer)
        return guessText(stop, answer)
      },
    })
  return (
    <>
      {' '}
      <Button variant="link" className="said-link" onClick={guess}>
        {strings.guess()}
      </Button>{' '}
      <Button variant="link" className="said-link" onClick={() => player.answerAuthored(stop, 'skip')}>
        {strings.justShowMe()}
      </Button>
    </>
  )
}

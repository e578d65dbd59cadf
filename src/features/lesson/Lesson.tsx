import type { PlayerStatus } from '../../runtime/player/player.ts'
import type { ShownStop } from '../../runtime/player/session.ts'
import { isStopOutdated } from '../../runtime/player/stops.ts'
import { Caption } from './caption/Caption.tsx'
import { useInView, CaptionBox } from './caption/CaptionBox.tsx'
import { usePlayer, usePlayerState, usePlayerSelector } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { useAside } from './aside.ts'
import { offersNext } from './offers-next.ts'
import { strings } from './strings.ts'
import { outcomeOf, quoted, calloutOf, useCallout, settlingEvent } from './outcome.ts'
import { GlossaryText } from './glossary/GlossaryText.tsx'
import { GoalLine } from './GoalLine.tsx'
import { Button } from '../../ui/components/Button.tsx'

interface LessonProps {
  /** Left out: the run is at its end. */
  readonly stop: ShownStop | undefined
  readonly status: PlayerStatus
}

/** In place of the caption: what a stop asks, whether the answer was right, or just what it says; and in the end the rule. */
export function Lesson({ stop, status }: LessonProps) {
  useInView(status === 'asking' ? stop : undefined)
  const state = usePlayerState()
  const aside = useAside()
  const player = usePlayer()
  const over = stop && isStopOutdated(player.run().plan, stop) ? strings.writtenBefore() : undefined
  if (stop && stop.stop.ask === undefined) return <Explanation stop={stop} over={over} />
  if (aside) return <Question {...aside} />
  if (stop && status === 'asking') {
    const { say, ask = '' } = stop.stop
    return <Question ask={translate(ask)} about={state.narration !== 'half' && translate(say)} over={over} />
  }
  if (stop?.stop.options && status === 'paused' && state.at === stop.at) return <Reason stop={stop} over={over} />
  return status === 'ended' && offersNext(state) ? <Rule /> : <Caption />
}

/** A stop that says something and asks nothing; where a question came before, this is what came of it. */
function Explanation({ stop: shown, over }: { stop: ShownStop; over: string | undefined }) {
  const { stop, question: settles } = shown
  const player = usePlayer()
  const callout = usePlayerSelector(
    () => settles && calloutOf(player, settles, settlingEvent(player.run(), shown, player.getState().moment)),
  )
  useCallout(callout)
  const said = settles && outcomeOf(settles).said
  return (
    <CaptionBox tone="plain" over={over} text={translate(stop.say)} action={<GoOn />}>
      {said && <p className="said-why">{strings[said.right ? 'youSaidRight' : 'youSaid'](quoted(said))}</p>}
    </CaptionBox>
  )
}

interface QuestionProps {
  readonly ask: string
  readonly about: string | false
  /** Whether it may be asked here at all. */
  readonly over?: string | undefined
}

/** Predict, then observe: the run waits, and nothing else is blocked. The answers stand where the timeline was. */
function Question({ ask, about, over }: QuestionProps) {
  return (
    <CaptionBox label={strings.question()} tone="plain" over={over} text={ask}>
      {about && (
        <p className="said-why">
          <GlossaryText text={about} />
        </p>
      )}
    </CaptionBox>
  )
}

/** Whether an answer was right, and why. The run waits until somebody goes on. */
function Reason({ stop, over }: { stop: ShownStop; over: string | undefined }) {
  const { said, right } = outcomeOf(stop)
  const { because } = stop.stop
  return (
    <CaptionBox
      tone="plain"
      over={over}
      text={right ? strings[said && !said.right ? 'wrong' : 'right'](quoted(right)) : strings.noAnswer()}
      action={<GoOn />}
    >
      {!right && said && <p className="said-why">{strings.youSaid(quoted(said))}</p>}
      {because && (
        <p className="said-why">
          <GlossaryText text={translate(because)} />
        </p>
      )}
    </CaptionBox>
  )
}

/** The end of a story: what is to be learnt from it, and what textbooks call that. */
function Rule() {
  const { principle = '', textbook } = usePlayer().run().plan.scenario.lesson ?? {}
  const over = textbook === undefined ? strings.rule() : strings.ruleCalled({ name: translate(textbook) })
  const [before, name = '', after] = over.split('*')
  return (
    <CaptionBox
      tone="plain"
      over={
        <>
          {before}
          <strong>
            <GlossaryText text={name} />
          </strong>
          {after}
        </>
      }
      text={translate(principle)}
    >
      <GoalLine />
    </CaptionBox>
  )
}

/** Beside whatever the run waits for to be read. */
function GoOn() {
  const player = usePlayer()
  return (
    <Button variant="filled" className="go-on rounded-pill" onClick={() => player.continueFromStop()}>
      {strings.goOn()}
    </Button>
  )
}

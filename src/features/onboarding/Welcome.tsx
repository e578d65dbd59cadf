import { useEffect, useRef, useState, type ReactNode } from 'react'
import { curveNatural, line } from 'd3-shape'
import { getUserEdits, isAuthoredRun } from '../../core/engine/user-edits.ts'
import { msToMicros } from '../../core/engine/protocol.ts'
import { chapterCovers } from '../../view-model/essay/chapter-covers.ts'
import { welcomePartition, getWelcomeMessage, type WelcomeMessage } from '../../view-model/narration/welcome-tour.ts'
import { strings as timeSays } from '../../ui/timeline/transport/strings.ts'
import { intervene } from '../../ui/state/intervene.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Logo } from '../../ui/components/Icon.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, usePlayer, usePlayerState, usePlayerSelector, useWorkspace } from '../../ui/state/usePlayer.ts'
import { openDefaultWorkspace } from '../../ui/state/workspace.ts'
import { translate } from '../../lib/i18n.ts'
import { getUrlsFromLab } from '../book/urls.ts'
import { strings as headerSays } from '../../ui/header-strings.ts'
import { getFixedRun } from '../../ui/state/variant-runs.ts'
import { accompany } from './reveal-ui.ts'
import { strings } from './strings.ts'
import './welcome.css'

/** The thread is drawn and the receipt torn before the run stands still. */
const SEEN_MS = 900
/** With the fix one write is seen to get its OK before the cut comes. */
const BEFORE_CUT = msToMicros(2000)

const useGreeting = () => usePlayerSelector((player) => getWelcomeMessage(player.run(), player.getState().moment))

/** Is there until the whole page has arrived. */
export function Accompanying() {
  const player = usePlayer()
  useEffect(() => accompany(player), [player])
  return null
}

/** In the place of the header: the ways past the first ten seconds. */
export function WelcomeHeader() {
  const player = usePlayer()
  const opener = useOpener()
  // Whoever has broken something keeps that run.
  const skip = () =>
    isAuthoredRun(player.run().plan)
      ? void opener.workspace(openDefaultWorkspace)
      : useUi.setState({ onboardingStep: null })
  return (
    <header className="page-header flex items-center gap-3 px-4 laptop:px-6">
      <Logo />
      <h1 className="flex-1 text-18 font-bold">{headerSays.faultline()}</h1>
      <nav aria-label={headerSays.page()} className="flex shrink-0 items-center gap-1">
        <FirstEssay />
        <Button className="min-w-20 text-14" onClick={() => useUi.getState().openDrawer('library')}>
          {headerSays.library()}
        </Button>
        <Button className="min-w-16 text-14" onClick={skip}>
          {strings.skip()}
        </Button>
      </nav>
    </header>
  )
}

/** For those who read before they play. */
function FirstEssay() {
  const [cover] = chapterCovers
  if (!cover) return null
  return (
    <a
      href={getUrlsFromLab().chapter(cover)}
      className="flex min-h-11 min-w-12 items-center justify-center rounded-card text-14 font-semibold hover:bg-panel tablet:min-w-52"
    >
      <span className="tablet:hidden">{strings.read()}</span>
      <span className="max-tablet:hidden">{strings.readFirst({ title: translate(cover.title) })}</span>
    </a>
  )
}

const way = line().curve(curveNatural)(welcomePartition.along.map(([x, y]) => [x, 8 + y * 0.84])) ?? ''

/** Over the stage: where to draw, and a finger that does it. */
export function WhereToDraw() {
  if (useGreeting()?.step !== 'invite') return null
  return (
    <svg className="where-to-draw" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <path d={way} />
      <g>
        <path d="M0,0h0" />
        <path d="M0,0h0" />
      </g>
    </svg>
  )
}

/** Under the stage, in the largest type of the page: the story of one cut, and what can be done at each step of it. */
export function Welcome() {
  const work = useWorkspace()
  const { player } = work
  const greeting = useGreeting()
  const step = greeting?.step
  const [bet, setBet] = useState<'saidStay' | 'saidGo'>()
  const band = useRef<HTMLElement>(null)
  const isPaused = usePlayerState().status === 'paused'
  if (bet && step !== 'healed' && step !== 'lost') setBet(undefined)
  useEffect(() => {
    if (step === undefined) useUi.setState({ onboardingStep: 'timeline' })
    if (step !== 'bet' && step !== 'lost' && step !== 'safe') return undefined
    player.holdPlayback(SEEN_MS)
    const timer = setTimeout(() => player.pause(), SEEN_MS)
    return () => clearTimeout(timer)
  }, [step, player])
  if (!greeting) return null

  const offer = (label: string, look: 'outline' | 'filled', go: () => void) => (
    <Button
      variant={look}
      className="rounded-pill"
      onClick={() => {
        // The button leaves with the sentence; Tab then leads to those that come.
        band.current?.focus()
        go()
      }}
    >
      {label}
    </Button>
  )
  const heal = (said: typeof bet) => () => {
    setBet(said)
    intervene(player, { do: 'heal' })
  }
  const seeFix = () => {
    const cutAt = msToMicros(getUserEdits(player.run().plan)[0]?.intervention.atMs ?? 0)
    const fixed = getFixedRun(player.run(), work)
    if (fixed) player.addRun(fixed, { title: timeSays.withFix(), kind: 'fix' })
    player.seek(cutAt - BEFORE_CUT)
    player.play()
  }
  const breakMore = () => {
    useUi.setState({ onboardingStep: 'tools' })
    // A whole cluster again; Undo brings the cut back.
    player.editScript([])
    player.play()
  }
  const ways: Partial<Record<WelcomeMessage['step'], ReactNode>> = {
    invite: offer(strings.drawForMe(), 'outline', () => intervene(player, welcomePartition)),
    bet: (
      <>
        {offer(strings.stay({ count: greeting.count }), 'outline', heal('saidStay'))}
        {offer(strings.go({ count: greeting.count }), 'outline', heal('saidGo'))}
      </>
    ),
    lost: (
      <>
        {offer(strings.loseNone(), 'filled', seeFix)}
        {offer(strings.breakMore(), 'outline', breakMore)}
      </>
    ),
    safe: (
      <>
        {offer(strings.lessons(), 'filled', () => useUi.getState().openDrawer('library'))}
        {offer(strings.breakMore(), 'outline', breakMore)}
      </>
    ),
  }
  return (
    <section ref={band} tabIndex={-1} aria-label={strings.welcome()} className="page-caption welcome" data-step={step}>
      <output>
        <span key={step} className="welcome-text">
          {greeting.text}
        </span>{' '}
        <span className="welcome-detail">
          {greeting.detail} {step === 'lost' && bet && strings[bet]()}
        </span>
      </output>
      <div key={step} className="welcome-ways">
        {ways[greeting.step] ?? (isPaused && offer(strings.goOn(), 'filled', () => player.play()))}
      </div>
    </section>
  )
}

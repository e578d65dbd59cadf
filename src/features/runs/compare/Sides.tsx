import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { usePlayerState, usePlayerSelector, useWorkspace, usePlayer } from '../../../ui/state/usePlayer.ts'
import './compare.css'
import { usePair, endComparing, runText, sidesOf } from './pair.ts'
import { differencesAt, Side } from './Side.tsx'
import { ViolationIcon, Icon } from '../../../ui/components/Icon.tsx'
import { formatList } from '../../../view-model/scene/display-names.ts'
import { type OutcomeSummary, summarizeOutcomes } from '../../../view-model/narration/compare/outcomes.ts'
import { strings } from './strings.ts'
import { isAuthoredRun } from '../../../core/engine/user-edits.ts'
import { isFixedVersion } from '../../../ui/state/variant-runs.ts'
import { useEffect } from 'react'
import { useUi } from '../../../ui/state/ui-store.ts'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'

/** Both stages, and below each what became of it. On a phone there is room for one, and a switch. */
export function Sides() {
  const pair = usePair()
  const verdicts = useVerdicts()
  const { runs, shown } = usePlayerState()
  const isPhone = useMediaQuery('(max-width: 559px), (max-width: 699px) and (min-height: 600px)')
  if (!pair) return null
  const sides = isPhone ? pair.filter((entry) => entry === runs[shown]) : pair
  return (
    <>
      <Differing />
      {isPhone && <Switch pair={pair} />}
      <div className="compare-sides">
        {sides.map((entry, place) => (
          <Side key={entry.id} entry={entry}>
            <Verdict said={verdicts?.[pair.indexOf(entry)]} isFirst={place === 0} />
          </Side>
        ))}
      </div>
    </>
  )
}

/** What became of one run, and which promises it breaks, whatever the other does. */
function Verdict({ said, isFirst }: { said: OutcomeSummary | undefined; isFirst: boolean }) {
  // What is so of both is said once.
  if (!said) return <p className="compare-verdict text-16 text-muted">{isFirst && strings.noDifference()}</p>
  const { tone, text, cost: price, broken, why } = said
  return (
    <div className="compare-verdict" data-tone={tone}>
      <p className="text-20 leading-tight font-bold">{text}</p>
      <p className="compare-verdict-more">
        {broken.length > 0 &&
          (tone === 'kept' ? (
            <span>{stillText(broken, why)}</span>
          ) : (
            <span className="compare-broken">
              <ViolationIcon size={16} />
              {strings.breaks({ promises: promisesText(broken) })}
            </span>
          ))}
        {price}
      </p>
    </div>
  )
}

/** So many names have room on a small screen. */
const NAMED = 1

function promisesText(broken: readonly string[]): string {
  const names = broken.slice(0, NAMED).map((promise) => strings.promise({ promise }))
  const more = broken.length - names.length
  return formatList(more > 0 ? [...names, strings.moreBroken({ count: more })] : names)
}

/** Whoever is better off need not be without fault: that is said, and is no alarm. */
const stillText = (broken: readonly string[], why: string | undefined): string =>
  why !== undefined && broken.length === 1
    ? strings.still({ what: why })
    : strings.stillBreaks({ promises: promisesText(broken) })

/** What became of both compared runs up to the playhead; undefined where nothing differs that people would mind. */
function useVerdicts(): readonly [OutcomeSummary, OutcomeSummary] | undefined {
  const work = useWorkspace()
  return usePlayerSelector((player) => {
    const [a, b] = sidesOf(player)
    const said = a && b && summarizeOutcomes(a, b)
    if (!said) return undefined
    // Of a story whose fix breaks nothing less its author knows that it is one.
    const isFix = isAuthoredRun(a.run.plan) && isFixedVersion(a.run, b.run, work)
    const isBetter = isFix && said[1].tone === 'plain' && !said[1].isNeutral
    return isBetter ? [said[0], { ...said[1], tone: 'kept' }] : said
  })
}

/** Has both stages mark the nodes that differ. */
function Differing() {
  const ids = usePlayerSelector((player) => differencesAt(player).map(({ node }) => node))
  const key = ids.join()
  useEffect(() => {
    useUi.setState({ differingNodes: new Set(key === '' ? [] : key.split(',')) })
  }, [key])
  useEffect(() => () => useUi.setState({ differingNodes: new Set() }), [])
  return null
}

/** Which of the two is shown, where there is room for one; and the way back. */
function Switch({ pair }: { pair: readonly [RunEntry, RunEntry] }) {
  const player = usePlayer()
  const { runs, shown } = usePlayerState()
  return (
    <div className="compare-switch">
      {/* The page's header has no place beside it. */}
      <h1 className="sr-only">{translate(pair[0].run.plan.scenario.title)}</h1>
      <Button aria-label={strings.done()} className="rotate-90" onClick={() => endComparing(player)}>
        <Icon name="chevron" />
      </Button>
      <fieldset>
        <legend className="sr-only">{strings.whichSide()}</legend>
        {pair.map((entry) => (
          <button
            key={entry.id}
            type="button"
            aria-pressed={entry === runs[shown]}
            onClick={() => player.show(runs.indexOf(entry))}
          >
            {runText(entry)}
          </button>
        ))}
      </fieldset>
    </div>
  )
}

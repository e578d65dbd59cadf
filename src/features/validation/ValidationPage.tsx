import { useEffect, useRef, useState, type ReactNode } from 'react'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { askedInAddress, putInAddress } from './address.ts'
import { isPublished, ofScenarios, ofStudies, type Entry } from './entries.ts'
import { Result } from './Result.tsx'
import { useLiterature } from './store.ts'
import { Sign } from './Table.tsx'
import { expectedResults, verdictText } from './wording.ts'
import { strings } from './strings.ts'

const close = () => useUi.getState().openDrawer(null)

/** All that is checked against the literature, also what does not match. */
export function ValidationPage() {
  const player = usePlayer()
  useEffect(() => {
    // A newcomer who closes the page is to find the welcome alive.
    if (useUi.getState().onboardingStep === null) player.pause()
  }, [player])
  useAddress()
  const [scenarios, setScenarios] = useState<readonly Entry[] | null>()
  useEffect(() => void ofScenarios().then(setScenarios, () => setScenarios(null)), [])
  return (
    <FullPageDialog
      label={strings.title()}
      title={strings.title()}
      onClose={close}
      actions={
        <Button className="ms-auto" aria-label={strings.close()} aria-keyshortcuts="Escape" onClick={close}>
          <Icon name="close" />
        </Button>
      }
    >
      <div className="mx-auto w-full max-w-6xl shrink-0 px-4 pt-6 pb-16 laptop:px-6">
        <p className="max-w-prose text-18">{strings.intro()}</p>
        <Group title={strings.published()} entries={ofStudies.filter(isPublished)} />
        <Group title={strings.workedOut()} entries={ofStudies.filter((entry) => !isPublished(entry))} />
        <Group title={strings.ofScenarios()} entries={scenarios ?? []}>
          {!scenarios && <p className="text-muted">{scenarios === null ? strings.notLoaded() : strings.loading()}</p>}
        </Group>
      </div>
    </FullPageDialog>
  )
}

/** While the page is open, the address names it and what is unfolded on it. */
function useAddress(): void {
  const shown = useLiterature((state) => state.shown)
  useEffect(() => {
    const asked = askedInAddress()
    if (asked) useLiterature.setState({ shown: asked })
    return () => putInAddress(null)
  }, [])
  useEffect(() => putInAddress(shown), [shown])
}

function Group({ title, entries, children }: { title: string; entries: readonly Entry[]; children?: ReactNode }) {
  return (
    <section className="pt-8">
      <h2 className="mb-2 text-20 font-bold">{title}</h2>
      {entries.map((entry) => (
        <Folded key={entry.id} entry={entry} />
      ))}
      {children}
    </section>
  )
}

function Folded({ entry }: { entry: Entry }) {
  const { id, experiment, study } = entry
  const isOpen = useLiterature(({ shown }) => shown === id)
  const frame = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isOpen) frame.current?.scrollIntoView()
  }, [isOpen])
  const results = expectedResults(experiment)
  return (
    <div ref={frame} className="scroll-mt-14 border-t border-line">
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          className="group w-full items-center gap-6 py-3 text-start tablet:flex"
          onClick={() => useLiterature.setState({ shown: isOpen ? '' : id })}
        >
          <span className="block flex-1">
            <span className="block font-semibold underline decoration-border decoration-1 underline-offset-4 group-hover:decoration-ink">
              {translate(experiment.title)}
            </span>
            <span className="block text-14 text-muted">
              {study ? strings.by(study.source) : strings.scenario({ id })}
            </span>
          </span>
          <span className="block text-14">
            <Sign isMatch={results.every(({ isMatch }) => isMatch)} /> {verdictText(results, study)}
          </span>
        </button>
      </h3>
      {isOpen && <Result entry={entry} />}
    </div>
  )
}

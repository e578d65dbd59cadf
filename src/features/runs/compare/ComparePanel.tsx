import type { RunDifference } from '../../../view-model/narration/compare/node-differences.ts'
import { diffRunSetups } from '../../../view-model/narration/compare/setup-differences.ts'
import { InlineForm } from '../../../ui/components/InlineForm.tsx'
import { DrawerPanel } from '../../../ui/components/DrawerPanel.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector, usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { differencesAt } from './Side.tsx'
import { runText, usePair } from './pair.ts'
import { Guarantees, Table } from './Guarantees.tsx'
import { strings } from './strings.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { complain } from '../../share/open.ts'
import { openSharedLink } from '../../../ui/state/workspace.ts'
import { compareWithVariant } from '../../../ui/state/variant-runs.ts'

/** So many differences of one node are worth reading. */
const MOST = 6

const rowsOf = (differences: readonly RunDifference[]) =>
  differences.map((one) => ({ id: Object.values(one).join(), ...one }))

/** Two runs in words: what they were given, where they stand, what they kept, and what it cost. */
export function ComparePanel() {
  const player = usePlayer()
  const pair = usePair()
  const nodes = usePlayerSelector(() => differencesAt(player))
  const openDrawer = useUi((ui) => ui.openDrawer)
  const close = () => openDrawer(null)
  if (!pair) return null
  const [a, b] = pair
  const heads = [runText(a), runText(b)] as const
  const setting = diffRunSetups(a.run.plan, b.run.plan)
  return (
    <DrawerPanel title={strings.inDetail()} onClose={close}>
      <Guarantees pair={pair} />
      <Section title={strings.setting()}>
        {setting.length === 0 ? (
          <p className="text-14 text-muted">{strings.settingSame()}</p>
        ) : (
          <Table caption={strings.setting()} rows={rowsOf(setting)} heads={heads} />
        )}
      </Section>
      <Section title={strings.states()}>
        {nodes.length === 0 && <p className="text-14 text-muted">{strings.statesSame()}</p>}
        {nodes.map(({ node, name, differences }) => (
          <div key={node} className="mb-4">
            <h3 className="text-14 font-bold">{name}</h3>
            <Table caption={strings.node({ node: name })} rows={rowsOf(differences.slice(0, MOST))} heads={heads} />
            {differences.length > MOST && (
              <p className="pt-1 text-14 text-muted">{strings.more({ count: differences.length - MOST })}</p>
            )}
          </div>
        ))}
      </Section>
      <Another />
    </DrawerPanel>
  )
}

/** What else could stand on the other side: the scenario's other variants, and any run that somebody shared. */
function Another() {
  return (
    <Section title={strings.another()}>
      <Variants />
      <FromLink />
    </Section>
  )
}

function Variants() {
  const work = useWorkspace()
  const { origin } = work
  const { runs, shown } = usePlayerState()
  const from = runs[shown]?.source?.origin ?? origin
  const present = runs.filter(({ isHidden: isPruned }) => !isPruned).map(({ title }) => title)
  // The fix has a button of its own, and the page's opening is the same story on a stage of its own.
  const variants = (origin.variants ?? []).filter(
    ({ id, title }) => !['fixed', 'opening', 'welcome'].includes(id) && !present.includes(title),
  )
  if (variants.length === 0 || from !== origin) return null
  return (
    <div className="mb-3 flex flex-wrap gap-2">
      {variants.map((variant) => (
        <Button
          key={variant.id}
          variant="outline"
          className="text-14"
          onClick={() => compareWithVariant(work, variant, variant.title)}
        >
          {translate(variant.title)}
        </Button>
      ))}
    </div>
  )
}

function FromLink() {
  const player = usePlayer()
  const open = async (link: string) => {
    try {
      const { player: other, origin, isPreset } = await openSharedLink(link)
      const { shown } = player.getState()
      const source = { origin, isPreset, variant: other.getState().runs[0]?.variant }
      player.addRun(other.run(), { title: strings.linkTitle(), source })
      player.compare(shown)
    } catch (error) {
      void complain(error)
    }
  }
  return (
    <InlineForm
      label={strings.linkLabel()}
      submitLabel={strings.linkOpen()}
      urlPlaceholder={strings.linkLabel()}
      onSubmit={(link) => void open(link)}
    />
  )
}

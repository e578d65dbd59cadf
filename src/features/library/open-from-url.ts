import { translate } from '../../lib/i18n.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { openDefaultWorkspace, openPreset, type Workspace } from '../../ui/state/workspace.ts'
import { strings } from './strings.ts'

/** What an address asks for by id. What there is not is told, with what comes nearest; the page then opens as far as it can without it. */
export async function openAsked(id: string, variant?: string): Promise<Workspace> {
  const {
    loadScenario,
    findNearestScenarioId: nearestTo,
    scenarioIds,
  } = await import('../../content/scenario-registry.ts')
  if (scenarioIds.every((each) => each.toLowerCase() !== id.toLowerCase())) {
    const near = nearestTo(id)
    if (near === undefined) say(strings.noScenario({ id }))
    else
      say(strings.nearestTo({ id, near, title: translate((await loadScenario(near)).title) }), {
        scenario: near,
      })
    return openDefaultWorkspace()
  }
  const { title, variants = [] } = await loadScenario(id)
  const known = variants.map((each) => each.id)
  const found = known.find((each) => each.toLowerCase() === variant?.toLowerCase())
  if (variant !== undefined && found === undefined) {
    say(strings.noVariant({ id: variant, scenario: translate(title), variants: known.join(', ') || '–' }))
  }
  return openPreset(id, found)
}

function say(text: string, instead?: Readonly<Record<string, string>>): void {
  const query = new URLSearchParams({
    ...Object.fromEntries(new URLSearchParams(location.search)),
    ...instead,
  })
  const open = { label: strings.openNearest(), onClick: () => location.assign(`?${query}`) }
  useUi.getState().setNotice({ text, actions: instead ? [open] : [] })
}

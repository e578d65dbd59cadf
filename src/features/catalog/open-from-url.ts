import {
  findNearestScenarioId,
  getScenarioPath,
  loadScenario,
  recordingIds,
  scenarioIds,
} from '../../content/scenario-registry.ts'
import { translate } from '../../lib/i18n.ts'
import { navigate } from '../../ui/state/navigation.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import {
  loadScenarioPrefetchProtocol,
  openDefaultScenario,
  openPresetScenario,
  type Workspace,
} from '../../ui/state/workspace.ts'
import { strings } from './open-from-url-strings.ts'

/**
 * Opens the scenario and variant named in the URL, ignoring case. For an unknown id, shows a notice (with the closest
 * scenario id, if any) and falls back to the default scenario or the base variant.
 */
export async function openScenarioFromUrl(idOrSlug: string, variant?: string): Promise<Workspace> {
  const id = scenarioIds.find((known) => getScenarioPath(known) === `/scenarios/${idOrSlug}/`) ?? idOrSlug
  if ([...scenarioIds, ...recordingIds].every((knownId) => knownId.toLowerCase() !== id.toLowerCase())) {
    const nearestId = findNearestScenarioId(id)
    if (nearestId === undefined) showNotice(strings.noScenario({ id }))
    else
      showNotice(
        strings.noScenarioButNearest({ id, near: nearestId, title: translate((await loadScenario(nearestId)).title) }),
        getScenarioPath(nearestId),
      )
    return openDefaultScenario()
  }
  const { title, variants = [] } = await loadScenarioPrefetchProtocol(id)
  const variantIds = variants.map((candidate) => candidate.id)
  const found = variantIds.find((variantId) => variantId.toLowerCase() === variant?.toLowerCase())
  if (variant !== undefined && found === undefined) {
    showNotice(strings.noVariant({ id: variant, scenario: translate(title), variants: variantIds.join(', ') || '–' }))
  }
  return openPresetScenario(id, found)
}

function showNotice(text: string, suggestedPage?: string): void {
  const actions = suggestedPage ? [{ label: strings.openNearest(), onClick: () => navigate(suggestedPage) }] : []
  useUiStore.getState().setNotice({ text, actions })
}

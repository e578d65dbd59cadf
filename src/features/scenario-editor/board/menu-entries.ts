import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import type { MenuEntry } from '../../../ui/stage/menu/ContextMenu.tsx'
import type { FormFieldSpec } from '../../../ui/stage/input/actions/menu-action.ts'
import { change } from '../draft.ts'
import { ownOf, setLink, strangersOf, usualDelay } from '../edits/links.ts'
import { canRemove } from '../edits/nodes.ts'
import { strings } from '../strings.ts'
import type { Acts } from './commands.ts'
import { useBuilding, type Pointed } from '../state.ts'

/** What can be done to whatever was pointed at. */
export function entriesFor(place: Pointed, plan: Plan, acts: Acts): readonly MenuEntry[] {
  switch (place.kind) {
    case 'node':
      return nodeEntries(place.id, plan, acts)
    case 'link':
      return linkEntries(place.from, place.to, plan, acts)
    case 'ground':
      return [
        { id: 'server', label: strings.serverHere(), onSelect: () => acts.add('server', place.at) },
        { id: 'client', label: strings.clientHere(), onSelect: () => acts.add('client', place.at) },
      ]
  }
}

/** Whom it could be linked to. */
export const linkEntriesOf = (id: NodeId, plan: Plan, acts: Acts): readonly MenuEntry[] =>
  strangersOf(plan.scenario, id).map((other) => ({
    id: `link-${other}`,
    label: strings.linkToNode({ node: getNodeName(plan, other) }),
    onSelect: () => acts.link(id, other),
  }))

function nodeEntries(id: NodeId, plan: Plan, acts: Acts): readonly MenuEntry[] {
  const choices = linkEntriesOf(id, plan, acts)
  return [
    ...(choices.length > 0 ? [{ id: 'link', label: strings.linkTo(), choices, onSelect: () => undefined }] : []),
    { id: 'settings', label: strings.settingsOf(), onSelect: () => showSettings(id) },
    ...(canRemove(plan.scenario, id)
      ? [{ id: 'remove', label: strings.remove({ node: getNodeName(plan, id) }), onSelect: () => acts.remove(id) }]
      : []),
  ]
}

/** Once the menu is gone, and has given the focus back. */
function showSettings(selected: NodeId): void {
  useBuilding.setState({ selected })
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.builder-settings input')?.focus())
}

function linkEntries(a: NodeId, b: NodeId, plan: Plan, acts: Acts): readonly MenuEntry[] {
  const { scenario, nodes } = plan
  const own = ownOf(scenario, a, b)
  const usual = usualDelay(scenario, ...nodes.filter(({ id }) => id === a || id === b))
  const usualLoss = scenario.network?.lossPct ?? 0
  const [min, max] = own.delayMs ?? usual
  const isOwn = own.delayMs !== undefined || own.lossPct !== undefined
  const number = (name: string, label: string, value: number, unit: string, most?: number): FormFieldSpec => ({
    name,
    label,
    unit,
    kind: 'number',
    value,
    min: 0,
    ...(most !== undefined && { max: most }),
  })
  return [
    {
      id: 'own',
      label: strings.ownDelay(),
      form: [
        number('min', strings.delayFrom(), min, strings.ms()),
        number('max', strings.delayTo(), max, strings.ms()),
        number('loss', strings.loss(), own.lossPct ?? usualLoss, strings.percent(), 100),
      ],
      onSelect(answers) {
        const [least, most, lossPct] = [Number(answers['min']), Number(answers['max']), Number(answers['loss'])]
        const delayMs = [Math.min(least, most), Math.max(least, most)] as const
        change((before) =>
          setLink(before, a, b, {
            ...(delayMs.join() !== usual.join() && { delayMs }),
            ...(lossPct !== usualLoss && { lossPct }),
          }),
        )
      },
    },
    ...(isOwn
      ? [{ id: 'usual', label: strings.asOthers(), onSelect: () => change((before) => setLink(before, a, b, {})) }]
      : []),
    { id: 'remove', label: strings.takeAway(), onSelect: () => acts.unlink(a, b) },
  ]
}

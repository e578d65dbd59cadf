import type { Plan } from '../../../core/engine/plan.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { CheckboxGroup } from '../../../ui/components/CheckboxGroup.tsx'
import type { BoardCommands } from '../board/commands.ts'
import { applyEdit } from '../draft.ts'
import { hasLink } from '../edits/links.ts'
import { hasClient, findNodeSpec, getRegions, getServerRoles } from '../edits/node-list.ts'
import { canRemoveNode, setNodeRole, setNodeRegion, renameNode } from '../edits/nodes.ts'
import { strings } from '../strings.ts'
import { SelectRow, TextField } from '../../../ui/components/form-fields.tsx'

interface NodeSettingsProps {
  readonly id: string
  readonly plan: Plan
  readonly commands: BoardCommands
}

/** Edits the selected node's name, role, region and links. */
export function NodeSettings({ id, plan, commands }: NodeSettingsProps) {
  const { scenario, protocol, nodes } = plan
  const node = nodes.find((other) => other.id === id)
  if (!node) return null
  const roles = getServerRoles(protocol)
  const others = nodes.filter((other) => other.id !== id && !(other.client && node.client))
  const linked = others.flatMap((other) => (hasLink(scenario, id, other.id) ? [other.id] : []))
  return (
    <Section title={strings.selected({ node: node.name })}>
      <TextField
        label={strings.name()}
        value={node.name}
        onChange={(name) => applyEdit((current) => renameNode(current, id, name))}
      />
      {!hasClient(scenario, id) && roles.length > 1 && (
        <SelectRow
          label={strings.role()}
          value={node.role}
          choices={roles.map((role) => ({ value: role, label: translate(role) }))}
          onChange={(role) => applyEdit((current) => setNodeRole(current, id, role))}
        />
      )}
      <TextField
        label={strings.region()}
        value={findNodeSpec(scenario, id)?.region ?? ''}
        suggestions={getRegions(scenario)}
        onChange={(region) => applyEdit((current) => setNodeRegion(current, id, region))}
      />
      <div className="py-2 text-14">
        <CheckboxGroup
          label={strings.linkedTo()}
          options={others.map((other) => ({ value: other.id, label: other.name }))}
          selected={linked}
          onChange={(checked) => {
            for (const other of checked) if (!linked.includes(other)) commands.link(id, other)
            for (const other of linked) if (!checked.includes(other)) commands.unlink(id, other)
          }}
        />
      </div>
      {canRemoveNode(scenario, id) && (
        <Button className="-ms-3 text-14" onClick={() => commands.remove(id)}>
          {strings.remove({ node: getNodeName(plan, id) })}
        </Button>
      )}
    </Section>
  )
}

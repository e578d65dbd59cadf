import type { Plan } from '../../../core/engine/plan.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { CheckboxGroup } from '../../../ui/components/CheckboxGroup.tsx'
import type { Acts } from '../board/commands.ts'
import { change } from '../draft.ts'
import { hasLink } from '../edits/links.ts'
import { isClient, nodeOf, regionsOf, jobsOf } from '../edits/listed.ts'
import { canRemove, giveRole, placeInRegion, renameNode } from '../edits/nodes.ts'
import { strings } from '../strings.ts'
import { SelectRow, TextField } from '../../../ui/components/form-fields.tsx'

interface SelectedProps {
  readonly id: string
  readonly plan: Plan
  readonly acts: Acts
}

/** The node that is selected on the board: what it is called, what it is, and whom it can reach. */
export function Selected({ id, plan, acts }: SelectedProps) {
  const { scenario, protocol, nodes } = plan
  const node = nodes.find((each) => each.id === id)
  if (!node) return null
  const roles = jobsOf(protocol)
  const others = nodes.filter((each) => each.id !== id && !(each.client && node.client))
  const linked = others.flatMap((other) => (hasLink(scenario, id, other.id) ? [other.id] : []))
  return (
    <Section title={strings.selected({ node: node.name })}>
      <TextField
        label={strings.name()}
        value={node.name}
        onChange={(name) => change((before) => renameNode(before, id, name))}
      />
      {!isClient(scenario, id) && roles.length > 1 && (
        <SelectRow
          label={strings.role()}
          value={node.role}
          choices={roles.map((role) => ({ value: role, label: translate(role) }))}
          onChange={(role) => change((before) => giveRole(before, id, role))}
        />
      )}
      <TextField
        label={strings.region()}
        value={nodeOf(scenario, id)?.region ?? ''}
        suggestions={regionsOf(scenario)}
        onChange={(region) => change((before) => placeInRegion(before, id, region))}
      />
      <div className="py-2 text-14">
        <CheckboxGroup
          label={strings.linkedTo()}
          options={others.map((other) => ({ value: other.id, label: other.name }))}
          selected={linked}
          onChange={(now) => {
            for (const other of now) if (!linked.includes(other)) acts.link(id, other)
            for (const other of linked) if (!now.includes(other)) acts.unlink(id, other)
          }}
        />
      </div>
      {canRemove(scenario, id) && (
        <Button className="-ms-3 text-14" onClick={() => acts.remove(id)}>
          {strings.remove({ node: getNodeName(plan, id) })}
        </Button>
      )}
    </Section>
  )
}

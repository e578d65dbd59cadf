import { getSandboxMembershipActions, explainBlockedMembershipChange } from '../../content/sandbox-membership.ts'
import { DropdownMenuItem } from '../../ui/components/DropdownMenu.tsx'
import { applyUserInterventions } from '../../ui/state/intervene.ts'
import { usePlayer, usePlayerSelector } from '../../ui/state/usePlayer.ts'
import { getNodeName } from '../../view-model/scene/format-names-and-times.ts'

const obstacleDescriptions = {
  noLeader: 'Raft needs a leader to add or remove a server',
  noMajority: 'No server can be removed: a majority must keep running',
  noController: 'The controller must be running to add or remove a server',
  noMembershipChange: 'This cluster is too small to lose a server and has no room for a new one',
}

/** The menu entries that add or remove a server during the run. With `isBrief`, there is at most one of each kind. */
export function MembershipMenuItems({ isBrief = false }: { isBrief?: boolean }) {
  const player = usePlayer()
  const { plan } = player.run()
  const all = usePlayerSelector(() => getSandboxMembershipActions(player.run().plan, player.world()))
  const obstacle = usePlayerSelector(() => explainBlockedMembershipChange(player.run().plan, player.world()))
  const changes = all.filter(({ kind }, index) => !isBrief || all[index + 1]?.kind !== kind)
  const items = changes.map(({ kind, server, steps }) => {
    const name = steps[0]?.do === 'add' ? server.toUpperCase() : getNodeName(plan, server)
    return (
      <DropdownMenuItem
        key={`${kind} ${server}`}
        title={kind === 'add' ? `Add ${name} to the running cluster` : `Remove ${name}`}
        onAction={() => applyUserInterventions(player, ...steps)}
      />
    )
  })
  return (
    <>
      {items}
      {obstacle && <DropdownMenuItem title={obstacleDescriptions[obstacle]} isDisabled />}
    </>
  )
}

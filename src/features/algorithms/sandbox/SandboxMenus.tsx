import { Header, MenuSection, Separator } from 'react-aria-components'
import type { AlgorithmSandbox } from '#content/sandbox-kit/definition.ts'
import {
  supportsMembershipChanges,
  getMembershipActions,
  explainBlockedMembershipChange,
} from '#content/sandbox-kit/membership.ts'
import { getFamilyMembers } from '#content/algorithm-groups.ts'
import { getAlgorithmPath } from '#content/algorithms.ts'
import { getChapterPath, getNotesPath, getTopicPracticePath } from '#content/course/course.ts'
import { findChapter, findTopic } from '#content/course/items.ts'
import { scenarioCards } from '#content/scenario-cards.ts'
import { getScenarioPath } from '#content/scenario-registry.ts'
import { timedProtocolIds } from '#practice/cases/kind-ids.ts'
import { DropdownMenuItem, PopoverMenu } from '#ui/components/DropdownMenu.tsx'
import { type MenuProps } from '#ui/components/MenuButton.tsx'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY } from '#ui/state/actions/inspector.ts'
import { navigate } from '#ui/state/navigation.ts'
import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import { LIMITS_TITLE, openLimits } from './limits.ts'
import { useAlgorithm, useAlgorithmSandbox } from './useAlgorithmSandbox.ts'
import { useSandboxOpener } from './useSandboxOpener.ts'
import { useSandboxActions } from './useSandboxActions.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { getNodeName } from '#view-model/scene/text/format.ts'

const topologyNames = { mesh: 'Full mesh', grid: 'Grid', tree: 'Tree', racks: 'Racks' }

const MenuSeparator = () => <Separator className="my-1 border-t border-line" />

/** Lists the algorithms that share the open sandbox's page. */
export function FamilyMenu(props: MenuProps) {
  const slug = useAlgorithm()?.slug ?? ''
  const members = getFamilyMembers(slug)
  return (
    <PopoverMenu label="Similar algorithms" placement="bottom start" {...props}>
      <MenuSection selectionMode="single" selectedKeys={[slug]}>
        <Header className="px-3 py-1 text-13 font-semibold text-muted">{members[0]?.family}</Header>
        {members.map((member) => (
          <DropdownMenuItem
            key={member.slug}
            id={member.slug}
            title={member.name}
            onAction={() => member.slug !== slug && navigate(getAlgorithmPath(member))}
          />
        ))}
      </MenuSection>
    </PopoverMenu>
  )
}

export function ClusterMenu(props: MenuProps) {
  const sandbox = useAlgorithmSandbox()
  return (
    <PopoverMenu label="Cluster" {...props}>
      {sandbox && <ClusterItems sandbox={sandbox} />}
    </PopoverMenu>
  )
}

/** The entries that change the cluster. With `isBrief`, only the next smaller and larger sizes are offered. */
function ClusterItems({ sandbox, isBrief = false }: { sandbox: AlgorithmSandbox; isBrief?: boolean }) {
  const { serverCount, formatSize, sizes, topology, setTopology } = useSandboxActions(sandbox)
  const nearest = [
    sizes.findLast(({ servers }) => servers < serverCount),
    sizes.find(({ servers }) => servers > serverCount),
  ]
  const canChangeLive = supportsMembershipChanges(usePlayer().run().plan)
  return (
    <>
      {canChangeLive && <MembershipMenuItems isBrief={isBrief} />}
      {canChangeLive && !isBrief && <MenuSeparator />}
      {sandbox.topologies
        ?.filter((name) => name !== topology)
        .map((name) => (
          <DropdownMenuItem key={name} title={`Topology: ${topologyNames[name]}`} onAction={() => setTopology(name)} />
        ))}
      {sizes
        .filter((size) => (isBrief ? nearest.includes(size) : size.servers !== serverCount))
        .map(({ servers, open }) => (
          <DropdownMenuItem key={servers} title={`Restart with ${formatSize(servers)}`} onAction={open} />
        ))}
    </>
  )
}

/** The Tools menu's entries for a sandbox on a narrow screen, or the entry that leads from a scenario into its sandbox. */
export function SandboxMenuItems() {
  const sandbox = useAlgorithmSandbox()
  const player = usePlayer()
  const link = useSandboxOpener()
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  if (link) return <DropdownMenuItem title={link.label} onAction={link.open} />
  if (!sandbox) return null

  return (
    <>
      {!player.run().plan.protocol.isChanged && (
        <DropdownMenuItem title={LIMITS_TITLE} onAction={() => openLimits(player)} />
      )}
      {!isWide && <CompactControls sandbox={sandbox} />}
    </>
  )
}

function CompactControls({ sandbox }: { sandbox: AlgorithmSandbox }) {
  const { reset } = useSandboxActions(sandbox)
  return (
    <>
      <DropdownMenuItem title="Reset" onAction={reset} />
      <ClusterItems sandbox={sandbox} isBrief />
      <MenuSeparator />
    </>
  )
}

/** The Tools menu's last section in a sandbox: the algorithm's source, chapter, notes, practice questions and scenarios. */
export function RelatedMenuItems() {
  const algorithm = useAlgorithm()
  const slug = algorithm?.slug ?? ''
  const source = useAlgorithmSandbox()?.source
  const chapter = findChapter('experiment', slug)
  const topic = findTopic('experiment', slug)
  const isTimed = timedProtocolIds.includes(usePlayer().run().plan.protocol.id)
  if (!algorithm || !chapter || !topic) return null
  const cards = algorithm.scenarios.flatMap((id) => scenarioCards.get(id) ?? [])
  const worksheet = { title: 'Worksheet: type an exercise’s delays or arrivals', path: `/practice/worksheet/#${slug}` }
  const links = [
    ...(isTimed ? [worksheet] : []),
    { title: `Chapter: ${chapter.title}`, path: getChapterPath(chapter) },
    { title: `Notes: ${topic.title}`, path: getNotesPath(topic) },
    { title: `Practice: ${topic.title}`, path: getTopicPracticePath(topic) },
    ...cards.map(({ id, title }) => ({ title: `Scenario: ${title}`, path: getScenarioPath(id) })),
  ]
  return (
    <>
      <MenuSeparator />
      <MenuSection>
        <Header className="px-3 pt-2 text-13 font-semibold text-muted">{`${algorithm.name} · ${source}`}</Header>
        {links.map(({ title, path }) => (
          <DropdownMenuItem key={path} title={title} onAction={() => navigate(path)} />
        ))}
      </MenuSection>
    </>
  )
}

const obstacleDescriptions = {
  noLeader: 'Raft needs a leader to add or remove a server',
  noMajority: 'No server can be removed: a majority must keep running',
  noController: 'The controller must be running to add or remove a server',
  noMembershipChange: 'This cluster is too small to lose a server and has no room for a new one',
}

/** The menu entries that add or remove a server during the run. With `isBrief`, there is at most one of each kind. */
function MembershipMenuItems({ isBrief }: { isBrief: boolean }) {
  const player = usePlayer()
  const { plan } = player.run()
  const all = usePlayerSelector(() => getMembershipActions(player.run().plan, player.world()))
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

import { useEffect } from 'react'
import { Header, MenuSection, Separator } from 'react-aria-components'
import type { AlgorithmSandbox } from '../../../content/sandboxes/shared/definition.ts'
import { algorithmCatalog, algorithmGroups } from '../../../content/algorithms.ts'
import {
  countUnjoinedServers,
  supportsMembershipChanges,
  getMembershipActions,
  explainBlockedMembershipChange,
} from '../../../content/sandboxes/shared/membership.ts'
import { scenarioCards } from '../../../content/scenario-cards.ts'
import { getScenarioPath } from '../../../content/scenario-registry.ts'
import { countWithNoun } from '../../../lib/format-text.ts'
import { getQuestionTypePath, questionCatalog } from '../../../practice/questions/catalog.ts'
import { isPlayheadAtStepLimit } from '../../../runtime/player/session.ts'
import { getChapterPath } from '../../../ui/browser/page-url.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { DropdownMenu, DropdownMenuItem } from '../../../ui/components/DropdownMenu.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { useStableCallback } from '../../../ui/hooks/useStableCallback.ts'
import { navigate } from '../../../ui/state/navigation.ts'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector, useSandboxSlug } from '../../../ui/state/usePlayer.ts'
import { findChapterSummary } from '../../../view-model/essay/book/summaries.ts'
import { sendSandboxRequest } from './requests.ts'
import { useAlgorithmSandbox, useSandboxRequests } from './useAlgorithmSandbox.ts'
import { useSandboxOpener } from './useSandboxOpener.ts'
import { useSandboxActions } from './useSandboxActions.ts'
import { getApplicableRules } from '../../../core/engine/protocol/applicable-settings.ts'
import { applyUserInterventions } from '../../../ui/state/actions/interventions.ts'
import { getNodeName } from '../../../view-model/scene/text/format.ts'

const topologyNames = { mesh: 'Full mesh', grid: 'Grid', tree: 'Tree', racks: 'Racks' }

/** Match screens whose title bar has room for the cluster's controls, and for all. The rest are in the Tools menu. */
const ROOM_FOR_CLUSTER_QUERY = '(min-width: 1000px)'
const ROOM_FOR_ALL_QUERY = '(min-width: 1500px), (min-width: 1200px) and (min-height: 760px)'

export function SandboxSubtitle() {
  const slug = useSandboxSlug()
  const source = useAlgorithmSandbox()?.source
  const group = algorithmGroups.find(({ algorithms }) => algorithms.some((algorithm) => algorithm.slug === slug))
  if (!group || source === undefined) return null
  return <span className="max-[559px]:hidden laptop:text-15">{`${group.title} · ${source}`}</span>
}

export function DisabledRulesBadge() {
  const count = usePlayerSelector((player) => {
    const { config } = player.world()
    return getApplicableRules(player.run().plan, config).filter(({ id }) => !config.rules[id]).length
  })
  if (count === 0) return null
  return (
    <span className="shrink-0 rounded-pill border-[1.5px] border-ink px-2.5 py-0.5 text-13 font-semibold">
      {countWithNoun(count, 'rule off', 'rules off')}
    </span>
  )
}

/** The title bar's controls for a sandbox: cluster size, topology, scenarios and Reset. */
export function SandboxControls() {
  const sandbox = useAlgorithmSandbox()
  return sandbox && <Controls sandbox={sandbox} />
}

function Controls({ sandbox }: { sandbox: AlgorithmSandbox }) {
  const { serverCount, topology, smaller, larger, setTopology, reset, restart } = useSandboxActions(
    sandbox,
    'To add or remove a server without a restart, click the number of servers.',
  )
  const cards = useScenarioCards()
  const { plan } = usePlayer().run()
  const unjoined = usePlayerSelector((player) => countUnjoinedServers(player.run().plan, player.world()))
  const sizeLabel =
    unjoined > 0 ? `${serverCount - unjoined} of ${serverCount} servers joined` : countWithNoun(serverCount, 'server')
  useStepLimitNotice(restart)
  const hasRoomForAll = useMediaQuery(ROOM_FOR_ALL_QUERY)
  if (!useMediaQuery(ROOM_FOR_CLUSTER_QUERY)) return null
  const renderStep = (icon: 'minus' | 'plus', label: string, onClick?: () => void) => (
    <Button
      aria-label={label}
      title={label}
      aria-disabled={!onClick}
      className="aria-disabled:opacity-30"
      onClick={onClick}
    >
      <Icon name={icon} size={16} />
    </Button>
  )
  return (
    <>
      {sandbox.sizes.length > 1 && !sandbox.sizeLabel && (
        <fieldset aria-label="Cluster size" className="me-2 flex items-center rounded-card ring ring-line ring-inset">
          {renderStep('minus', 'Restart with fewer servers', smaller)}
          {supportsMembershipChanges(plan) ? (
            <DropdownMenu label={sizeLabel} className="px-1">
              <MembershipMenuItems />
            </DropdownMenu>
          ) : (
            <output className="min-w-16 text-center text-14 font-semibold">{sizeLabel}</output>
          )}
          {renderStep('plus', 'Restart with more servers', larger)}
        </fieldset>
      )}
      {sandbox.topologies && (
        <DropdownMenu label={topology ? topologyNames[topology] : 'Topology'}>
          {sandbox.topologies.map((name) => (
            <DropdownMenuItem key={name} title={topologyNames[name]} onAction={() => setTopology(name)} />
          ))}
        </DropdownMenu>
      )}
      {hasRoomForAll && (
        <>
          <DropdownMenu label={countWithNoun(cards.length, 'scenario')}>
            <ScenarioItems />
          </DropdownMenu>
          <Button className="text-14" onClick={reset}>
            Reset
          </Button>
        </>
      )}
    </>
  )
}

function useStepLimitNotice(restart: () => void): void {
  const isAtLimit = usePlayerSelector((player) => isPlayheadAtStepLimit(player.session()))
  const onClick = useStableCallback(restart)
  useEffect(() => {
    if (!isAtLimit) return undefined
    const notice = {
      text: 'This run has reached the step limit and cannot continue. You can still rewind and share it.',
      actions: [{ label: 'Restart with the same setup', onClick }],
    }
    useUiStore.getState().setNotice(notice)
    return () => {
      if (useUiStore.getState().notice === notice) useUiStore.getState().setNotice(null)
    }
  }, [isAtLimit, onClick])
}

function useScenarioCards() {
  const slug = useSandboxSlug()
  const ids = algorithmCatalog.find((algorithm) => algorithm.slug === slug)?.scenarios ?? []
  return ids.flatMap((id) => scenarioCards.get(id) ?? [])
}

const MenuSeparator = () => <Separator className="my-1 border-t border-line" />

function ScenarioItems() {
  const slug = useSandboxSlug() ?? ''
  const cards = useScenarioCards()
  const chapter = findChapterSummary(cards[0]?.chapter ?? '')
  return (
    <>
      {cards.map(({ id, title }) => (
        <DropdownMenuItem key={id} title={title} onAction={() => navigate(getScenarioPath(id))} />
      ))}
      <MenuSeparator />
      {chapter && (
        <DropdownMenuItem
          title={`Chapter ${chapter.number}: ${chapter.title}`}
          onAction={() => navigate(getChapterPath(chapter))}
        />
      )}
      {questionCatalog
        .filter(({ algorithms }) => algorithms.includes(slug))
        .map(({ id, title }) => (
          <DropdownMenuItem key={id} title={`Practice: ${title}`} onAction={() => navigate(getQuestionTypePath(id))} />
        ))}
    </>
  )
}

/** The Tools menu's entries for a sandbox, or the entry that leads from a scenario into its sandbox. */
export function SandboxMenuItems() {
  const sandbox = useAlgorithmSandbox()
  const link = useSandboxOpener()
  const hasRoom = useMediaQuery(ROOM_FOR_ALL_QUERY)
  const isNarrow = !useMediaQuery(ROOM_FOR_CLUSTER_QUERY)
  const isEndless = useSandboxSlug() !== undefined
  if (link) return <DropdownMenuItem title={link.label} onAction={link.open} />
  return (
    <>
      {isEndless && isNarrow && <OtherRequestItems />}
      {sandbox && !hasRoom && <CompactControls sandbox={sandbox} />}
    </>
  )
}

/** The requests for which a phone's toolbar has no room. */
function OtherRequestItems() {
  const player = usePlayer()
  return useSandboxRequests()
    .slice(1)
    .map((request) => (
      <DropdownMenuItem
        key={request.label}
        title={request.label}
        onAction={() => sendSandboxRequest(player, request)}
      />
    ))
}

function CompactControls({ sandbox }: { sandbox: AlgorithmSandbox }) {
  const { topology, smaller, larger, setTopology, reset } = useSandboxActions(
    sandbox,
    'To add or remove a server without a restart, use the Tools menu.',
  )
  const isNarrow = !useMediaQuery(ROOM_FOR_CLUSTER_QUERY)
  const cards = useScenarioCards()
  return (
    <>
      {isNarrow && (
        <>
          <MembershipMenuItems isBrief />
          {larger && <DropdownMenuItem title="Restart with more servers" onAction={larger} />}
          {smaller && <DropdownMenuItem title="Restart with fewer servers" onAction={smaller} />}
          {sandbox.topologies
            ?.filter((name) => name !== topology)
            .map((name) => (
              <DropdownMenuItem
                key={name}
                title={`Topology: ${topologyNames[name]}`}
                onAction={() => setTopology(name)}
              />
            ))}
        </>
      )}
      <DropdownMenuItem title="Reset" onAction={reset} />
      <MenuSeparator />
      <MenuSection>
        <Header className="px-3 pt-2 text-13 font-semibold text-muted">
          {countWithNoun(cards.length, 'scenario')}
        </Header>
        <ScenarioItems />
      </MenuSection>
      <MenuSeparator />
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
function MembershipMenuItems({ isBrief = false }: { isBrief?: boolean }) {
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

import { DropdownMenuItem as Item, PopoverMenu } from '#ui/components/DropdownMenu.tsx'
import type { MenuProps } from '#ui/components/MenuButton.tsx'
import { RelatedMenuItems, SandboxMenuItems } from '#features/algorithms/sandbox/SandboxMenus.tsx'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { openExplore, openInspector } from '#ui/state/actions/inspector.ts'
import { openSiteSearchPage } from '#ui/state/search.ts'
import { useUiStore, type DrawerId } from '#ui/state/ui-store.ts'
import { toggleManualDelivery } from '#ui/stage/tools/ManualDeliverySwitch.tsx'
import { useIsDeliveryManual } from '#ui/state/selectors/delivery-mode.ts'
import { useWorkspace } from '#ui/state/usePlayer.ts'
import { mqttBrokerConfig, useClassroomRoleStore } from '#features/teach/classroom/room-config.ts'
import { toggleDiagnosticLog, useLogOrder } from '#features/simulator/logs/view-state.ts'
import { IfEditable } from '#ui/components/IfEditable.tsx'
import { canOpenDrawer } from '#ui/state/selectors/read-only-recording.ts'
import { prepareDemo } from '#features/teach/pause-points/demo.ts'

const drawers: readonly { readonly id: DrawerId; readonly title: string; readonly isNarrowOnly?: true }[] = [
  { id: 'share', title: 'Share', isNarrowOnly: true },
  { id: 'batch', title: 'Many runs' },
  { id: 'saved', title: 'Saved work' },
  { id: 'help', title: 'Help and settings' },
]

export function ToolsMenu(props: MenuProps) {
  const isWide = useMediaQuery('(min-width: 1000px)')
  const { player, origin } = useWorkspace()
  const role = useClassroomRoleStore((state) => state.role)
  const isManual = useIsDeliveryManual()
  const hasLogs = useLogOrder() !== null
  const { openDrawer, setPresenting, isPresenting } = useUiStore()

  return (
    <PopoverMenu label="Tools" {...props}>
      {!isWide && <Item title="Present" onAction={() => setPresenting(true)} />}
      <Item title="Search" onAction={openSiteSearchPage} />
      {origin.outage && <Item title="About the real failure" onAction={() => openDrawer('outage')} />}
      <SandboxMenuItems />
      <IfEditable>
        <Item
          title={isManual ? 'Switch to automatic delivery' : 'Switch to manual delivery'}
          onAction={() => toggleManualDelivery(player)}
        />
        <Item title="Explore what can happen" onAction={() => openExplore()} />
        <Item title="Add a title and a question" onAction={() => prepareDemo(player)} />
        <Item title="Edit setup" onAction={() => openInspector('script')} />
      </IfEditable>
      {drawers
        .filter(({ id, isNarrowOnly }) => (!isWide || !isNarrowOnly) && canOpenDrawer(player, id))
        .map(({ id, title }) => (
          <Item key={id} title={title} onAction={() => openDrawer(id)} />
        ))}
      <Item title={hasLogs ? 'Show the graph' : 'Show server logs'} onAction={() => toggleDiagnosticLog(player)} />
      {mqttBrokerConfig && role !== 'phone' && <Item title="Live voting" onAction={() => openDrawer('room')} />}
      {mqttBrokerConfig && role === null && (
        <Item title="Join a lecture" onAction={() => useClassroomRoleStore.setState({ role: 'phone' })} />
      )}
      {isPresenting && canOpenDrawer(player, 'stops') && (
        <Item title="Pause points" onAction={() => openDrawer('stops')} />
      )}
      {!isWide && <Item title="Guarantees and details" onAction={() => openInspector('evidence')} />}

      <RelatedMenuItems />
    </PopoverMenu>
  )
}

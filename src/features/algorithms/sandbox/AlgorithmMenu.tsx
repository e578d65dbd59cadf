import { Button, Header, Menu, MenuSection, MenuTrigger, Popover } from 'react-aria-components'
import { getFamilyMembers } from '../../../content/algorithms.ts'
import { DropdownMenuItem, menuPopoverClassName } from '../../../ui/components/DropdownMenu.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { navigate } from '../../../ui/state/navigation.ts'
import { useSandboxSlug } from '../../../ui/state/usePlayer.ts'
import { getAlgorithmPath } from '../../course/catalog/site-pages.ts'

/** A sandbox's title. If the algorithm shares its page with similar ones, the title is the menu that lists them. */
export function AlgorithmMenu({ title }: { title: string }) {
  const slug = useSandboxSlug() ?? ''
  const members = getFamilyMembers(slug)
  if (members.length < 2) return title
  return (
    <MenuTrigger>
      <Button className="flex min-h-11 max-w-full items-center gap-1.5 rounded-card text-start -outline-offset-2 hover:text-muted">
        <span className="laptop:truncate">{title}</span>
        <Icon name="chevron" size={16} className="shrink-0" />
      </Button>
      <Popover placement="bottom start" className={menuPopoverClassName}>
        <Menu className="outline-none" selectionMode="single" selectedKeys={[slug]}>
          <MenuSection>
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
        </Menu>
      </Popover>
    </MenuTrigger>
  )
}

import { useEffect, useRef } from 'react'
import { DropIndicator, GridList, GridListItem, useDragAndDrop, type DropItem } from 'react-aria-components'
import type { LecturePart } from '../../../runtime/lecture/lecture.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { PartRow, type PartRowProps } from './PartRow.tsx'
import { type Spot, addPart, moveParts, removeLecture, useIsKept, useMaking } from './store.ts'
import { useTitle } from '../part-info.ts'
import { strings } from './strings.ts'

/** What a picture carries while it is dragged: a part, and what it is called. */
export const dragType = 'application/x-faultline-part'
export interface Carried {
  readonly part: LecturePart
  readonly title: string
}

/** The parts in their order. */
export function Parts() {
  const places = useMaking((making) => making.places)
  const isKept = useIsKept()
  const isDragging = useRef(false)
  // Escape gives up a move by keyboard, and not the page with it.
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key === 'Escape' && isDragging.current) event.preventDefault()
    }
    addEventListener('keydown', onKey, { capture: true })
    return () => removeEventListener('keydown', onKey, { capture: true })
  }, [])
  const { dragAndDropHooks } = useDragAndDrop({
    // By its handle alone: the rest of a part can be written in.
    pointerDragSource: 'handle',
    // Within the list the keys say it all.
    getItems: (keys) => [...keys].map(() => ({ [dragType]: '' })),
    onDragStart: () => (isDragging.current = true),
    onDragEnd: () => (isDragging.current = false),
    onReorder: ({ keys, target }) => moveParts(keys, spotOf(target)),
    acceptedDragTypes: [dragType],
    onInsert: ({ items, target }) => void take(items, spotOf(target)),
    onRootDrop: ({ items }) => void take(items),
    renderDropIndicator: (target) => (
      <DropIndicator target={target} className="-mt-2.5 mb-1.5 h-1 rounded-pill outline-none data-drop-target:bg-ink" />
    ),
  })
  return (
    <>
      <GridList
        aria-label={strings.parts()}
        keyboardNavigationBehavior="tab"
        disallowTypeAhead
        dragAndDropHooks={dragAndDropHooks}
        className="group/parts outline-none"
        renderEmptyState={() => (
          <div className="flex min-h-40 flex-col items-center justify-center rounded-card border-2 border-dashed border-border p-6 group-data-drop-target/parts:border-ink group-data-drop-target/parts:bg-bg text-center">
            <p className="text-20 font-bold">{strings.empty()}</p>
            <p className="mt-1 max-w-80 text-15 text-balance text-muted">{strings.emptyHint()}</p>
          </div>
        )}
      >
        {places.map((place, at) => (
          <Item key={place.key} id={place.key} place={place} number={at + 1} isLast={at === places.length - 1} />
        ))}
      </GridList>
      {isKept && (
        <Button variant="link" className="mt-4 text-14" onClick={removeLecture}>
          {strings.deleteLecture()}
        </Button>
      )}
    </>
  )
}

/** Whoever walks through the list hears what the part is called. */
function Item({ id, place, number, isLast }: PartRowProps & { readonly id: string }) {
  const title = useTitle(place.part)
  return (
    <GridListItem id={id} textValue={title}>
      <PartRow place={place} number={number} isLast={isLast} />
    </GridListItem>
  )
}

const spotOf = ({ key, dropPosition }: { key: unknown; dropPosition: string }): Spot => ({
  key: String(key),
  side: dropPosition === 'before' ? 'before' : 'after',
})

async function take(items: readonly DropItem[], spot?: Spot): Promise<void> {
  for (const item of items) {
    if (item.kind !== 'text' || !item.types.has(dragType)) continue
    const { part, title } = JSON.parse(await item.getText(dragType)) as Carried
    addPart(part, title, spot)
  }
}

import { Button as Opener, Menu, MenuItem, MenuTrigger, Popover, Separator } from 'react-aria-components'
import type { Lecture, LecturePart } from '../../../runtime/lecture/lecture.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { useStageMenu } from '../../../ui/hooks/useStageMenu.ts'
import { useOpener, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { FromLink } from '../FromLink.tsx'
import { minutesOf, useTitle } from '../part-info.ts'
import { isLecturePart, leaveLecture, useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { backToLecture, goToPart, putInto, type Put } from './navigate.ts'
import { strings } from './strings.ts'
import '../../../ui/components/stage-menu.css'

interface PlaceProps {
  readonly work: Workspace
  readonly put: Put
  /** What is planned for each part is the lecturer's affair. */
  readonly hasMinutes?: boolean
}

/** In the page that shows the lecture. */
export const PlaceHere = ({ className = '' }: { className?: string }) => (
  <div className={`flex min-w-0 items-center gap-2 ${className}`}>
    <PlaceInLecture work={useWorkspace()} put={putInto(useWorkspace(), useOpener())} />
    <span className="lecture-title max-laptop:hidden">
      <FromLink of="lecture" />
    </span>
  </div>
)

/** Where the page is in a lecture, quietly, and the way to any part of it. */
export function PlaceInLecture({ work, put, hasMinutes = false }: PlaceProps) {
  const { lecture, part: place } = useLecturePosition()
  const isPresenting = useUi(({ theme }) => theme === 'projector')
  const { isOpen, setOpen, wrapperRef: box, choose } = useStageMenu()
  if (!lecture) return null
  const { parts, title } = lecture
  const exercise = parts.findIndex(({ goal }) => goal) + 1
  const values = { number: place + 1, count: parts.length }
  const isAside = !isLecturePart(work)
  const here =
    exercise > 0 && parts.length > 1 && !isPresenting
      ? strings.placeAndExercise({ ...values, exercise })
      : strings.place(values)
  return (
    <div ref={box} className="flex min-w-0 items-center gap-2">
      {isAside && (
        <Button variant="outline" className="shrink-0 text-14" onClick={() => void backToLecture(put)}>
          {strings.back()}
        </Button>
      )}
      <MenuTrigger isOpen={isOpen} onOpenChange={setOpen}>
        <Opener
          className={`flex min-h-11 max-w-full items-center gap-2 rounded-card px-2 text-14 text-muted hover:text-ink ${isAside ? 'max-laptop:hidden' : ''}`}
        >
          <span className="lecture-title truncate max-laptop:hidden">{title}</span>
          <span className="tabular-nums laptop:shrink-0 max-laptop:truncate">{here}</span>
        </Opener>
        <Popover placement="bottom" className="hall-list">
          <Menu aria-label={strings.parts({ lecture: title })} className="outline-none">
            {parts.map((part, index) => (
              <Entry
                // oxlint-disable-next-line react/no-array-index-key -- a lecture may have the same part twice
                key={index}
                part={part}
                isHere={index === place}
                hasMinutes={hasMinutes}
                onAction={choose(() => void goToPart(lecture, index, put))}
              />
            ))}
            <Separator className="my-1 border-t border-line" />
            {/* Its notes are not for the audience, and a speaker's window has no place for it. */}
            {!isPresenting && !hasMinutes && (
              <MenuItem className="hall-item" onAction={choose(() => void change(lecture))}>
                {strings.change()}
              </MenuItem>
            )}
            <MenuItem className="hall-item" onAction={choose(() => leaveLecture(work))}>
              {strings.leave()}
            </MenuItem>
          </Menu>
        </Popover>
      </MenuTrigger>
    </div>
  )
}

/** Also somebody else's: it becomes one's own. */
async function change(lecture: Lecture): Promise<void> {
  const { takeLecture } = await import('../editor/store.ts')
  await takeLecture(lecture)
}

interface EntryProps {
  readonly part: LecturePart
  readonly isHere: boolean
  readonly hasMinutes: boolean
  readonly onAction: () => void
}

function Entry({ part, isHere, hasMinutes, onAction }: EntryProps) {
  const title = useTitle(part)
  return (
    <MenuItem textValue={title} onAction={onAction} className={`hall-item ${isHere ? 'font-bold' : ''}`}>
      <span>
        {title}
        {part.goal && (
          <span className="block max-w-96 text-14 text-muted">
            {strings.exercise({ goal: translate(part.goal.say) })}
          </span>
        )}
      </span>
      {hasMinutes && (
        <span className="ms-auto text-muted tabular-nums">{strings.minutes({ count: minutesOf(part) })}</span>
      )}
    </MenuItem>
  )
}

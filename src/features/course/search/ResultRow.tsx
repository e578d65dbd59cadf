import { Link } from 'wouter'
import { Icon, type IconName } from '#ui/components/Icon.tsx'
import { ScenarioThumbnail } from '#features/course/catalog/thumbnails/ScenarioThumbnail.tsx'

export interface SearchResultItem {
  readonly id: string
  readonly title: string
  readonly description: string
  readonly matchedPhrase?: string | undefined
  /** The id of the scenario whose thumbnail replaces the icon. */
  readonly picture?: string | undefined
  readonly icon: IconName
  /** The URL to open, or a function that opens a result that has no URL. */
  readonly target: string | (() => void)
}

/** Renders one search result. `isFirst` marks the one that Enter opens from the search field. */
export function ResultRow({ result, isFirst }: { result: SearchResultItem; isFirst: boolean }) {
  const { title, description, matchedPhrase, picture, icon, target } = result
  const props = {
    'data-result': '',
    className: `flex w-full items-center gap-3 rounded-card p-2 text-start -outline-offset-2 hover:bg-panel focus-visible:bg-panel tablet:gap-4 ${isFirst ? 'group-has-[input:focus]/search:bg-panel' : ''}`,
    children: (
      <>
        {picture === undefined ? (
          <span className="flex h-11 w-20 shrink-0 items-center justify-center rounded-card border border-line">
            <Icon name={icon} />
          </span>
        ) : (
          <ScenarioThumbnail id={picture} className="w-20 shrink-0 bg-bg [&_text]:hidden" />
        )}
        <span className="min-w-0 flex-1 leading-snug wrap-anywhere">
          <b>{title}</b>{' '}
          <span className="line-clamp-3 text-14 text-muted">
            {matchedPhrase && <span className="font-semibold text-ink">{matchedPhrase} · </span>}
            {description}
          </span>
        </span>
        {isFirst && (
          <kbd
            translate="no"
            aria-hidden="true"
            className="invisible rounded-cell border border-line px-2 text-13 text-muted group-has-[input:focus]/search:visible max-laptop:hidden"
          >
            Enter
          </kbd>
        )}
      </>
    ),
  }
  return (
    <li>
      {typeof target === 'string' ? (
        <Link href={target} {...props} />
      ) : (
        <button type="button" onClick={target} {...props} />
      )}
    </li>
  )
}

import { Suspense, createContext, memo, use, useLayoutEffect, type CSSProperties } from 'react'
import { readInlinedAsset } from '#visualizer/base/ui/browser/inlined-asset.ts'
import { markPagePartLoading } from '#visualizer/base/ui/browser/page-ready-marker.ts'
import { thumbnailSize, type ThumbnailMarkup } from './thumbnail-size.ts'
import './thumbnails.css'

/** A scenario's framed thumbnail. */
export const ScenarioThumbnail = ({ id, className = '' }: { id: string; className?: string }) => (
  <span className={`relative block aspect-[20/11] overflow-hidden rounded-card border border-line ${className}`}>
    <Suspense fallback={<Loading />}>
      <LoadedThumbnail id={id} />
    </Suspense>
  </span>
)

/** A placeholder that keeps the prerendered HTML on screen until the thumbnails have loaded. */
function Loading() {
  useLayoutEffect(markPagePartLoading, [])
  return null
}

export type ThumbnailsById = Readonly<Record<string, ThumbnailMarkup>>

/** Provides the thumbnails at build time. */
export const ThumbnailsContext = createContext<ThumbnailsById | undefined>(undefined)

/** Loads the thumbnails from the single-file build's inlined assets, or else from `pictures.json`. */
async function loadThumbnails(): Promise<ThumbnailsById> {
  try {
    const inlined = await readInlinedAsset<ThumbnailsById>('pictures')
    if (inlined) return inlined
    const response = await fetch('./pictures.json')
    return response.ok ? ((await response.json()) as ThumbnailsById) : {}
  } catch {
    return {}
  }
}
let thumbnails: Promise<ThumbnailsById> | undefined
const getThumbnails = () => (thumbnails ??= loadThumbnails())

const LoadedThumbnail = ({ id }: { id: string }) => (
  <ThumbnailSvg thumbnail={(use(ThumbnailsContext) ?? use(getThumbnails()))[id]} />
)

/** Renders a thumbnail. Its markup is inserted from a timer, so that many thumbnails do not block the page. */
export const ThumbnailSvg = memo(function ThumbnailSvg({ thumbnail }: { thumbnail: ThumbnailMarkup | undefined }) {
  if (!thumbnail) return null
  const { markup, unit, small } = thumbnail
  const style = { '--u': unit, '--small': small } as CSSProperties
  return (
    <svg
      aria-hidden="true"
      className="stage thumbnail"
      data-resting=""
      viewBox={`0 0 ${thumbnailSize.width} ${thumbnailSize.height}`}
      style={style}
      dangerouslySetInnerHTML={use(ThumbnailsContext) && { __html: markup }}
      ref={(svg) => {
        const timer = setTimeout(() => {
          if (svg) svg.innerHTML = markup
        })
        return () => clearTimeout(timer)
      }}
    />
  )
})

import type { Point, Rect } from '#view-model/scene/layout/geometry.ts'
import { escapeHtml } from '#ui/browser/html.ts'
import { formatSvgPoint, roundToTenth } from '#ui/stage/draw/svg/cached-element.ts'
import { toDegrees, type DiagramDrawingBackend, type DiagramTextStyle, type StrokeStyle } from './drawing-backend.ts'

type Polylines = readonly (readonly Point[])[]

/** Draws the diagram as SVG markup. */
export class SvgBackend implements DiagramDrawingBackend {
  private readonly elements: string[] = []
  private opacity = 1

  setOpacity(opacity: number): void {
    this.opacity = opacity
  }

  lines(lines: Polylines, stroke: StrokeStyle): void {
    this.add(`path d="${toSvgPath(lines, '')}" fill="none" ${toSvgStroke(stroke, 1)}`)
  }

  polygons(polygons: Polylines, fill: string): void {
    this.add(`path d="${toSvgPath(polygons, 'Z')}" fill="${fill}"`)
  }

  glyph(path: string, at: Point, scale: number, fill = 'none', stroke?: StrokeStyle): void {
    const transform = `translate(${formatSvgPoint(at)}) scale(${scale.toFixed(2)})`
    this.add(`path d="${path}" transform="${transform}" fill="${fill}" ${stroke ? toSvgStroke(stroke, scale) : ''}`)
  }

  text(text: string, { x, y }: Point, { fontSize, color, weight, halo, angle }: DiagramTextStyle): void {
    const font = `font-size="${roundToTenth(fontSize)}" font-weight="${weight}" fill="${color}" color="${color}"`
    const outline = halo ? ` stroke="${halo}" stroke-width="4" paint-order="stroke"` : ''
    const rotation = angle ? ` transform="rotate(${toDegrees(angle)} ${formatSvgPoint({ x, y })})"` : ''
    this.add(
      `text x="${roundToTenth(x)}" y="${roundToTenth(y)}" ${font}${outline}${rotation}`,
      `>${escapeHtml(text)}</text>`,
    )
  }

  /** Returns the markup for use inside an SVG element, moved right by `dx`. */
  toGroup(dx: number): string {
    const attributes = `transform="translate(${roundToTenth(dx)})" stroke-linecap="round" stroke-linejoin="round"`
    return `<g class="diagram" ${attributes}>\n${this.elements.join('\n')}\n</g>`
  }

  toText({ left, top, right, bottom }: Rect): string {
    const [x, width, height] = [left, right - left, bottom - top].map(Math.round)
    const size = `width="${width}" height="${height}" viewBox="${x} ${top} ${width} ${height}"`
    const font = `font-family="'Atkinson Hyperlegible Next', Helvetica, Arial, sans-serif"`
    return `<svg xmlns="http://www.w3.org/2000/svg" ${size} ${font}>\n${this.toGroup(0)}\n</svg>\n`
  }

  private add(start: string, end = '/>'): void {
    this.elements.push(`<${start}${this.opacity < 1 ? ` opacity="${this.opacity}"` : ''}${end}`)
  }
}

const toSvgPath = (lines: Polylines, close: string): string =>
  lines.map((points) => `M${points.map(formatSvgPoint).join('L')}${close}`).join('')

const toSvgStroke = ({ color, widthPx, dash }: StrokeStyle, scale: number): string =>
  `stroke="${color}" stroke-width="${(widthPx / scale).toFixed(2)}"${dash ? ` stroke-dasharray="${dash.join(' ')}"` : ''}`

import { escapeLatex, formatTikzPicture } from '#practice/figure/tikz.ts'
import type { Point, Rect } from '#view-model/scene/layout/geometry.ts'
import { formatSvgPoint, roundToTenth } from '#ui/stage/draw/svg/cached-element.ts'
import {
  circle,
  toDegrees,
  type DiagramDrawingBackend,
  type DiagramTextStyle,
  type StrokeStyle,
} from './drawing-backend.ts'

type Polylines = readonly (readonly Point[])[]

/** Draws the diagram as a `tikzpicture` that fits a page. It needs only `\usepackage{tikz}`. */
export class TikzBackend implements DiagramDrawingBackend {
  private readonly commands: string[] = []
  private opacity = 1

  setOpacity(opacity: number): void {
    this.opacity = opacity
  }

  lines(lines: Polylines, stroke: StrokeStyle): void {
    for (const points of lines) this.add(toTikzStroke(stroke), toTikzPath(points))
  }

  polygons(polygons: Polylines, fill: string): void {
    for (const points of polygons) this.add(`fill=${toTikzColor(fill)}`, `${toTikzPath(points)} -- cycle`)
  }

  glyph(path: string, at: Point, scale: number, fill: string | undefined, stroke?: StrokeStyle): void {
    const options = [fill && `fill=${toTikzColor(fill)}`, stroke && toTikzStroke(stroke)].filter(Boolean).join(', ')
    if (path === circle) return this.add(options, `(${formatSvgPoint(at)}) circle (${roundToTenth(scale)})`)
    for (const points of samplePath(path))
      this.add(options, toTikzPath(points.map(({ x, y }) => ({ x: at.x + x * scale, y: at.y + y * scale }))))
  }

  text(text: string, at: Point, { fontSize, color, weight, halo, angle }: DiagramTextStyle): void {
    const size = Math.round(fontSize)
    const font = String.raw`\sffamily\fontsize{${size}}{${size}}\selectfont${weight > 400 ? String.raw`\bfseries` : ''}`
    const options = `anchor=base west, inner sep=0, font=${font}, text=${toTikzColor(color)}${halo ? ', fill=white' : ''}`
    const rotation = angle ? `, rotate=${-toDegrees(angle)}` : ''
    this.commands.push(String.raw`  \node[${options}${rotation}] at (${formatSvgPoint(at)}) {${escapeLatex(text)}};`)
  }

  toText({ left, top, right, bottom }: Rect): string {
    const x = Math.round(left)
    const y = Math.round(top)
    const picture = formatTikzPicture({ width: right - left, height: bottom - top }, [
      String.raw`  \tikzset{shift={(${-x},${-y})}, line cap=round}`,
      String.raw`  \clip (${x},${y}) rectangle (${Math.round(right)},${bottom});`,
      ...this.commands,
    ])
    return `${picture}\n`
  }

  private add(options: string, path: string): void {
    this.commands.push(String.raw`  \path[${options}${this.opacity < 1 ? `, opacity=${this.opacity}` : ''}] ${path};`)
  }
}

const toTikzPath = (points: readonly Point[]): string => points.map((at) => `(${formatSvgPoint(at)})`).join(' -- ')

function toTikzColor(cssColor: string): string {
  const [red, green, blue] = cssColor.match(/\d+/g) ?? []
  return `{rgb,255:red,${red};green,${green};blue,${blue}}`
}

const toTikzStroke = ({ color, widthPx, dash }: StrokeStyle): string =>
  `draw=${toTikzColor(color)}, line width=${widthPx}pt${dash ? `, dash pattern=on ${dash[0]}pt off ${dash[1]}pt` : ''}`

const SAMPLES = 24

/** Approximates each part of an SVG path with a polyline. */
function samplePath(path: string): Polylines {
  return path.split(/(?=M)/).map((part) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', 'path')
    element.setAttribute('d', part)
    const length = element.getTotalLength()
    return Array.from({ length: SAMPLES + 1 }, (_, i) => element.getPointAtLength((length * i) / SAMPLES))
  })
}

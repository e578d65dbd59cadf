import { MIN_FONT_SIZE_PT, type CircleShape, type Figure, type FigurePoint } from './figure.ts'
import { formatLengthPt as format, getTextBaselinePt, getExportShapes, getStrokeWidthPt } from './export-shapes.ts'

type Colors = Readonly<Record<'ink' | 'paper', string>>

/** Escapes text for XML, and removes the characters that XML does not allow. */
export const escapeXmlText = (text: string): string =>
  text
    .replaceAll(/(?![\n\t])[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, '')
    .replaceAll(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`)

const formatPoints = (points: readonly FigurePoint[]): string =>
  points.map((point) => point.map(format).join()).join(' ')

const formatOutline = (style: Pick<CircleShape, 'isBold' | 'isDashed' | 'fill'>, colors: Colors): string =>
  `fill="${{ ...colors, none: 'none', invisible: 'none' }[style.fill ?? 'paper']}" stroke="${colors.ink}" stroke-width="${getStrokeWidthPt(style)}"${style.isDashed ? ' stroke-dasharray="3 2"' : ''}`

/** Returns the figure's shapes as SVG elements in two colors. Their user unit is the point. */
export function figureToSvgElements(figure: Figure, colors: Colors): string[] {
  return getExportShapes(figure).map((shape) => {
    switch (shape.type) {
      case 'line':
        return `<polyline points="${formatPoints(shape.points)}" ${formatOutline({ ...shape, fill: 'none' }, colors)}/>`
      case 'arrowhead':
        return `<polygon points="${formatPoints(shape.points)}" fill="${colors.ink}"/>`
      case 'circle':
        return `<circle cx="${format(shape.center[0])}" cy="${format(shape.center[1])}" r="${format(shape.radius)}" ${formatOutline(shape, colors)}/>`
      case 'rect':
        return `<rect x="${format(shape.topLeft[0])}" y="${format(shape.topLeft[1])}" width="${format(shape.width)}" height="${format(shape.height)}" ${formatOutline(shape, colors)}/>`
      case 'text': {
        const { at, size = MIN_FONT_SIZE_PT, anchor = 'middle' } = shape
        const style = `fill="${shape.isInverted ? colors.paper : colors.ink}"${shape.isBold ? ' font-weight="bold"' : ''}`
        return `<text x="${format(at[0])}" y="${format(getTextBaselinePt(at[1], size))}" font-size="${size}" text-anchor="${anchor}" ${style}>${escapeXmlText(shape.text)}</text>`
      }
    }
  })
}

/** Returns a black-and-white SVG document whose user unit is the point. It has no styles, scripts or fonts. */
export function figureToSvg(figure: Figure): string {
  const width = format(figure.width)
  const height = format(figure.height)
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}pt" height="${height}pt" viewBox="0 0 ${width} ${height}" font-family="Helvetica, Arial, sans-serif">`,
    `<rect width="${width}" height="${height}" fill="#fff"/>`,
    ...figureToSvgElements(figure, { ink: '#000', paper: '#fff' }),
    '</svg>',
  ].join('\n')
}

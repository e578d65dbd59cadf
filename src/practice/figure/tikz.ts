import { MIN_FONT_SIZE_PT, type CircleShape, type Figure, type FigurePoint } from './figure.ts'
import { formatLengthPt as format, getTextBaselinePt, getExportShapes, getStrokeWidthPt } from './export-shapes.ts'

/** LaTeX's special characters, and the symbols that figures use. None of the replacements needs a package. */
const latexByChar: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Array.from('#$%&_{}', (char) => [char, `\\${char}`])),
  ...Object.fromEntries(Array.from('<>|', (char) => [char, `$${char}$`])),
  '\\': '$\\backslash$',
  '~': '$\\sim$',
  '^': '\\^{}',
  '-': '-{}',
  '−': '$-$',
  '–': '--',
  '’': "'",
  '→': '$\\to$',
  '←': '$\\gets$',
  '≤': '$\\le$',
  '≥': '$\\ge$',
  '≠': '$\\ne$',
  '±': '$\\pm$',
  '×': '$\\times$',
  '·': '$\\cdot$',
  '…': '\\dots{}',
  δ: '$\\delta$',
  θ: '$\\theta$',
  '∞': '$\\infty$',
  '⊥': '$\\bot$',
  '∅': '$\\emptyset$',
  '✓': '$\\surd$',
  '✗': '$\\times$',
  '\u00A0': '~',
}

export const escapeLatex = (text: string): string => Array.from(text, (char) => latexByChar[char] ?? char).join('')

const anchors = { start: 'base west', middle: 'base', end: 'base east' }
const fills = { paper: ', fill=white', ink: ', fill=black', none: '', invisible: '' }

const formatPoint = ([x, y]: FigurePoint): string => `(${format(x)},${format(y)})`

const formatDraw = (style: Pick<CircleShape, 'isBold' | 'isDashed' | 'fill'>): string =>
  `\\draw[line width=${getStrokeWidthPt(style)}pt${style.isDashed ? ', dashed' : ''}${fills[style.fill ?? 'paper']}]`

/** Returns one black-and-white `tikzpicture`. With ASCII names, it needs only pdfLaTeX and `\usepackage{tikz}`. */
export function figureToTikz(figure: Figure): string {
  const commands = getExportShapes(figure).map((shape) => {
    switch (shape.type) {
      case 'line':
        return `${formatDraw({ ...shape, fill: 'none' })} ${shape.points.map(formatPoint).join(' -- ')};`
      case 'arrowhead':
        return `\\fill ${shape.points.map(formatPoint).join(' -- ')} -- cycle;`
      case 'circle':
        return `${formatDraw(shape)} ${formatPoint(shape.center)} circle (${format(shape.radius)}pt);`
      case 'rect':
        return `${formatDraw(shape)} ${formatPoint(shape.topLeft)} rectangle +${formatPoint([shape.width, shape.height])};`
      case 'text': {
        const { at, size = MIN_FONT_SIZE_PT, anchor = 'middle' } = shape
        const font = `\\sffamily\\fontsize{${size}}{${size}}\\selectfont${shape.isBold ? '\\bfseries' : ''}`
        const text = escapeLatex(shape.text)
        return `\\node[anchor=${anchors[anchor]}${shape.isInverted ? ', white' : ''}, font=${font}] at ${formatPoint([at[0], getTextBaselinePt(at[1], size)])} {${text}};`
      }
    }
  })
  return [
    '\\begin{tikzpicture}[x=1pt, y=-1pt, inner sep=0pt]',
    `\\useasboundingbox (0,0) rectangle ${formatPoint([figure.width, figure.height])};`,
    ...commands,
    '\\end{tikzpicture}',
  ].join('\n')
}

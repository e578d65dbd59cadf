import { nodeLooks, type NodeLook } from '#visualizer/scene/nodes/node-look.ts'

/** The color variables of `theme.css` that the diagram uses, with their values in the light theme. */
export const themeColors = {
  ink: '#14181f',
  muted: '#5a6472',
  border: '#8a93a0',
  line: '#e3e6eb',
  bg: '#ffffff',
  accent: '#4c68eb',
  neutral: '#757575',
  warning: '#aa611d',
  client: '#5e3982',
  lost: '#852010',
  committed: '#134e48',
  'committed-soft': '#e4f1ef',
  panel: '#f7f8fa',
  'accent-soft': '#edf0fd',
  'side-a': '#f4f1ea',
  'side-b': '#eef3f7',
  'side-c': '#edf5ee',
  'side-d': '#f6eff6',
}

/** A color variable of `node-colors.css`. */
type NodeColor = `node-${NodeLook}${'' | '-fill' | '-text'}` | 'node-paused'

export type DiagramPalette = Readonly<Record<keyof typeof themeColors | NodeColor, string>>

const nodeTokens = Object.keys(nodeLooks).flatMap((look) =>
  look === 'paused' ? 'node-paused' : [`node-${look}`, `node-${look}-fill`, `node-${look}-text`],
)

export const paletteTokens = [...Object.keys(themeColors), ...nodeTokens] as readonly (keyof DiagramPalette)[]

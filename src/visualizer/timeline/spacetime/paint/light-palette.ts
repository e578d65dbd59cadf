import nodeColors from '#visualizer/scene/nodes/node-colors.css?raw'
import { themeColors, type DiagramPalette } from './palette.ts'

/** Mixes two `#rrggbb` colors. `share` is that of the first, from 0 to 1. */
function mixColors(first: string, second: string, share: number): string {
  const channels = [1, 3, 5].map((start) => {
    const read = (color: string) => Number.parseInt(color.slice(start, start + 2), 16)
    return Math.round(read(first) * share + read(second) * (1 - share))
  })
  return `#${channels.map((channel) => channel.toString(16).padStart(2, '0')).join('')}`
}

/** Adds the light values of a style sheet's variables to the theme's colors. A variable's first declaration counts. */
export function parseLightPalette(css: string): DiagramPalette {
  const colors: Record<string, string> = { ...themeColors }
  for (const [, name = '', value = ''] of css.matchAll(/--([\w-]+):\s*([^;]+);/g)) {
    colors[name] ??= value
      .replaceAll(/var\(--([\w-]+)\)/g, (match, other: string) => colors[other] ?? match)
      .replaceAll(/light-dark\(([#\w]+),[^()]+\)/g, '$1')
      .replaceAll(/#(\w)(\w)(\w)\b/g, '#$1$1$2$2$3$3')
      .replace(/color-mix\(in srgb, (#\w+) (\d+)%, (#\w+)\)/, (_, first: string, percent: string, second: string) =>
        mixColors(first, second, Number(percent) / 100),
      )
  }
  return colors as DiagramPalette
}

/** The colors of diagrams that are saved as files, which have no style sheet. */
export const lightPalette = parseLightPalette(nodeColors)

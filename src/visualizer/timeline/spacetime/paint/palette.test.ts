import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { themeColors } from './palette.ts'

test('exported diagrams have the colors of the light theme', () => {
  const theme = readFileSync('src/visualizer/base/ui/theme.css', 'utf8')
  for (const [name, color] of Object.entries(themeColors)) expect(theme).toContain(`--${name}: light-dark(${color},`)
})

const MAX_COLUMNS = 100

/** Formats JSON with two-space indentation, keeping each nested value on one line if it fits in 100 columns. */
export const prettyPrintJson = (json: unknown): string => `${print(JSON.parse(JSON.stringify(json)))}\n`

/** Formats one JSON value. `usedColumns` is the width of its key and comma. Omit `indent` for the root. */
function print(json: unknown, indent?: string, usedColumns = 0): string {
  // Newlines inside strings are escaped, so these replacements only match between values.
  const flat = JSON.stringify(json, null, 1)
    .replaceAll(/(?<=\[)\n *|\n *(?=\])/g, '')
    .replaceAll(/\n */g, ' ')
  const isLeaf = typeof json !== 'object' || json === null || Object.keys(json).length === 0
  if (isLeaf || (indent !== undefined && indent.length + usedColumns + flat.length <= MAX_COLUMNS)) return flat
  const inner = indent === undefined ? '  ' : `${indent}  `
  const [open, close] = Array.isArray(json) ? '[]' : '{}'
  const lines = Object.entries(json).map(([name, value]: [string, unknown], index, { length }) => {
    const key = open === '[' ? '' : `${JSON.stringify(name)}: `
    const comma = index < length - 1 ? ',' : ''
    return `${inner}${key}${print(value, inner, key.length + comma.length)}${comma}`
  })
  return `${open}\n${lines.join('\n')}\n${indent ?? ''}${close}`
}

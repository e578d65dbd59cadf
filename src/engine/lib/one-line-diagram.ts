interface OneLineDiagram {
  /** The events of each process, in order. */
  readonly lanes: string[][]
  /** The messages. A valid one has two ends: its send event and its receive event. */
  readonly arrows: readonly { readonly ends: readonly string[]; readonly name: string | undefined }[]
}

/**
 * Splits a space-time diagram such as `a b c; d e; b>d:ping`, which both the sandboxes and the worksheet accept. The
 * caller validates the names.
 */
export function splitOneLineDiagram(text: string): OneLineDiagram {
  const groups = text
    .replaceAll(/\s*(?:-?>|→)\s*/g, '>')
    .split(';')
    .map((group) => group.split(/[\s,]+/).filter((word) => word !== ''))

  const lanes = groups.map((words) => words.filter((word) => !word.includes('>')))
  const arrows = groups
    .flat()
    .filter((word) => word.includes('>'))
    .map((word) => {
      const [ends = '', name] = word.split(/:(.*)/)
      return { ends: ends.split('>'), name }
    })
  return { lanes: lanes.slice(0, lanes.findLastIndex((lane) => lane.length > 0) + 1), arrows }
}

/**
 * What has become of a write that was answered OK, in the only words that anything here has for it. They are parts of templates, so that
 * each sentence stays whole for whoever translates it.
 */
export const writeStatusLabels = {
  /** Nobody can bring it back, though every server is started again and the network healed. */
  lost: 'lost',
  /** Nobody can read it now. It comes back with the server whose disk has it, or with the message that is on its way. */
  outOfReach: 'out of reach',
  /** It can be read, and one more fault may lose it. */
  atRisk: 'at risk',
  /** It can be read. */
  kept: 'kept',
} as const

export type WriteStatus = keyof typeof writeStatusLabels

/** What was found of a write, in these words; undefined: nobody was told OK for it, or a later write has replaced it. */
export function getWriteStatus(
  write: { readonly fate: WriteStatus | 'none' | 'overwritten'; readonly copies: number } | undefined,
): WriteStatus | undefined {
  if (write === undefined || write.fate === 'none' || write.fate === 'overwritten') return undefined
  return write.fate === 'atRisk' && write.copies === 0 ? 'outOfReach' : write.fate
}

/** `x = 2 is lost`, `ten writes are lost`. */
const isSo = <Word extends string>(word: Word) => ({ one: `{what} is ${word}`, other: `{what} are ${word}` }) as const

/** A template for each fate, by its name. */
export const fateTemplates = {
  lost: isSo(writeStatusLabels.lost),
  outOfReach: isSo(writeStatusLabels.outOfReach),
  atRisk: isSo(writeStatusLabels.atRisk),
  kept: isSo(writeStatusLabels.kept),
} as const

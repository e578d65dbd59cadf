/**
 * What Why? and playback must know about a note, so that they never read its sentence.
 * - `silence`: at a timeout, it says that a message has not arrived, or that a lease has expired. Other timers only pace
 *   a node's work, and fire with or without a fault.
 * - `clock`: it depends on the reading of a clock, so a skew or a drift may be its cause.
 * - `restart`: it says that its node has restarted.
 * - `loss`: it says that a write is lost.
 * - `retry`: it is part of a client's search for the leader, which explains nothing about the servers.
 */
export const noteTraitNames = ['silence', 'clock', 'restart', 'loss', 'retry'] as const
type NoteTrait = (typeof noteTraitNames)[number]

/** The names of the notes that have each trait. */
export type NoteTraits<N extends string = string> = Readonly<Partial<Record<NoteTrait, readonly N[]>>>

export const hasTrait = (
  { note }: { readonly note: string },
  trait: NoteTrait,
  { noteTraits }: { readonly noteTraits?: NoteTraits },
): boolean => noteTraits?.[trait]?.includes(note) ?? false

export const mergeNoteTraits = (...all: readonly NoteTraits[]): NoteTraits =>
  Object.fromEntries(noteTraitNames.map((trait) => [trait, all.flatMap((traits) => traits[trait] ?? [])]))

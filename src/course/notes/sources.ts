import { parseNotes, type Notes } from './parser.ts'

/** Discovers the notes by file name. */

const files = import.meta.glob<string>('./text/[a-z]*.md', { query: '?raw', import: 'default' })

/** The ids of the topics that have notes. */
export const notesIds: readonly string[] = Object.keys(files).map((file) => file.replaceAll(/^.*\/|\.md$/g, ''))

/** Returns undefined if the topic has no notes. Throws `NotesError`. */
export async function loadNotes(topicId: string): Promise<Notes | undefined> {
  const markdown = await files[`./text/${topicId}.md`]?.()
  return markdown === undefined ? undefined : parseNotes(topicId, markdown)
}

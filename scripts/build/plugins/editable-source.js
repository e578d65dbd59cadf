import { basename, dirname, normalize } from 'node:path'

/**
 * The methods and events that have no effect with the `settings` in a protocol's `changeable.ts`, by its folder.
 * @type {Record<string, string[]>}
 */
const OMITTED = { raft: ['compactLog', 'sendSnapshot', 'installSnapshot'] }

/**
 * A Vite plugin. Importing a protocol's file with `?editable` gives the code of its machines as plain JavaScript.
 * @returns {import('vite').Plugin}
 */
export const editableSourcePlugin = () => ({
  name: 'editable-source',
  enforce: 'pre',
  load: {
    filter: { id: /\?editable$/ },
    async handler(id) {
      const file = normalize(id.replace(/\?.*/, ''))
      const { deriveEditableSource } = await import('../editable-source/derive.js')
      const { files, text, library } = await deriveEditableSource(file, OMITTED[basename(dirname(file))] ?? [])

      for (const watched of files) this.addWatchFile(watched)
      const code = `export const { text, library } = ${JSON.stringify({ text, library })}`
      return { code, moduleType: 'js' }
    },
  },
})

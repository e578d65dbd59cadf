/**
 * A protocol declares its id in `protocol.ts`. Links contain the id, so it never changes, while the folder is named
 * after the algorithm. This module reads the ids from the source text, so that listing them loads no protocol.
 */
import { readdirSync, readFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const protocolsFolder = fileURLToPath(new URL('../../../src/content/protocols', import.meta.url))

/** Returns a property of the protocol or scenario in a file. Throws if there is none. @param {string} file */
function readId(file, property = 'id') {
  const text = readFileSync(file, 'utf8')
  // A protocol's machines and invariants come before it, and have ids too.
  const definition = text.slice(Math.max(0, text.indexOf('export const protocol')))
  const id = new RegExp(`^\\s*${property}: '([\\w-]+)',`, 'm').exec(definition)?.[1]
  if (id === undefined)
    throw new Error(`${file} declares no ${property}. Add the line \`${property}: 'my-protocol',\`.`)
  return id
}

/** Returns the absolute path of a protocol's folder. Throws if no protocol has this id. @param {string} id */
export function findProtocolFolder(id) {
  for (const name of readdirSync(protocolsFolder)) {
    const file = join(protocolsFolder, name, 'protocol.ts')
    if (existsSync(file) && readId(file) === id) return join(protocolsFolder, name)
  }
  throw new Error(`No protocol in ${protocolsFolder} has the id '${id}'.`)
}

/**
 * A Vite plugin. Importing a scenario or any file of a protocol's folder with `?protocol-id` gives the protocol's id as `id`.
 * @returns {import('vite').Plugin}
 */
export const protocolIdsPlugin = () => ({
  name: 'protocol-ids',
  enforce: 'pre',
  load: {
    filter: { id: /\?protocol-id$/ },
    handler(id) {
      const isScenario = /\/scenarios\/[^/]+$/.test(id)
      const file = isScenario ? id.replace(/\?.*/, '') : join(id, '../protocol.ts')
      this.addWatchFile(file)
      return {
        code: `export const id = ${JSON.stringify(readId(file, isScenario ? 'protocol' : 'id'))}`,
        moduleType: 'js',
      }
    },
  },
})

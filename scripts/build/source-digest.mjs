import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { root } from '../process.mjs'

const folders = ['src', 'public', 'scripts']
const files = [
  'index.html',
  'vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  'docs/accessibility.md',
]

/** Returns the sorted paths of all files below a folder, relative to it and with forward slashes. @param {string} folder */
export const listFiles = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).split(sep).join('/'))
    .toSorted()

/** Returns a hash of every file that a build can depend on. @param {RegExp} [excluded] */
export function hashSources(excluded) {
  const inFolders = folders.flatMap((folder) => listFiles(join(root, folder)).map((file) => `${folder}/${file}`))
  const hash = createHash('sha256')
  for (const name of [...files, ...inFolders].filter((path) => !excluded?.test(path)))
    hash
      .update(`${name}\0`)
      .update(readFileSync(root + name))
      .update('\0')
  return hash.digest('hex').slice(0, 16)
}

/** Identifies the code that computed a stored result. Tests and hidden files, such as `.DS_Store`, do not change it. */
export const getBuildId = () => hashSources(/\.test\.tsx?$|\/\./)

/**
 * `check` has its own bundle, because hashing all sources and loading shared chunks would take longer than most checks.
 * The bundle's first line is a comment that lists the files that it was built from, with their digest.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './process.mjs'
import { hashFiles } from './source-digest.mjs'

export const checkCommandFile = join(root, '.cache', 'check.mjs')

/** @param {string[]} inputs relative to the project */
export const formatCheckCommandHeader = (inputs) =>
  `//${JSON.stringify({ node: process.version, inputs, digest: hashFiles(inputs) })}\n`

/** Returns true if this version of Node built the bundle from the current sources. It then needs no package. */
export function isCheckCommandCached() {
  try {
    const bytes = readFileSync(checkCommandFile)
    const header = bytes.toString('utf8', 0, bytes.indexOf('\n') + 1)
    return header === formatCheckCommandHeader(JSON.parse(header.slice('//'.length)).inputs)
  } catch {
    // The bundle, its header or one of its inputs is missing.
    return false
  }
}

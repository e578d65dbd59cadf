/**
 * Comes first in every command: refuses where the page cannot be built, and installs the packages of the lock file, if those that are
 * there differ from it. Until then there may be none, so this imports nothing but what comes with Node; the linter holds it to that.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { npm, root } from './process.mjs'

/** Standard output belongs to the command that follows, and status 1 may be its verdict. @param {string} why */
function refuse(why) {
  console.error(why)
  process.exit(2)
}

/** What Vite asks for. */
function isNewEnough() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
  return (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22
}

/**
 * @typedef {{ version?: string, optional?: boolean, devOptional?: boolean }} Package
 * @param {string} lockFile
 * @returns {Record<string, Package> | undefined} the packages by their folder
 */
function packagesIn(lockFile) {
  try {
    return JSON.parse(readFileSync(join(root, lockFile), 'utf8')).packages
  } catch {
    return undefined
  }
}

/** npm writes what it installed into a lock file of its own, once all of it is there. */
function isInstalled() {
  const wanted = packagesIn('package-lock.json') ?? {}
  const present = packagesIn('node_modules/.package-lock.json')
  if (!present) return false
  return Object.entries(wanted).every(
    ([folder, { version, optional, devOptional }]) =>
      folder === '' ||
      present[folder]?.version === version ||
      // Meant for another platform.
      ((optional || devOptional) && !present[folder]),
  )
}

const withoutNetwork =
  /^(EAI_AGAIN|EAI_FAIL|ENOTFOUND|ENOTCACHED|ECONNREFUSED|ECONNRESET|E(NET|HOST)(UNREACH|DOWN)|ETIMEDOUT|ERR_SOCKET_TIMEOUT)$/

/** @param {string} answer npm's, as JSON @param {string} problem what is known without it */
function reasonIn(answer, problem) {
  try {
    const { code, summary, detail } = JSON.parse(answer).error
    if (withoutNetwork.test(code)) return 'npm cannot reach its registry. Connect to a network and try again.'
    return [summary, detail].filter(Boolean).join('\n')
  } catch {
    return problem
  }
}

async function install() {
  console.error('Installing packages, once: seconds on a fast network, minutes on a slow one …')
  let answer = ''
  const problem = await npm(
    [
      'ci',
      // Whatever this machine leaves out elsewhere.
      '--include=dev',
      '--include=optional',
      '--prefer-offline',
      '--fetch-timeout=60000',
      '--fetch-retry-mintimeout=1000',
      '--fetch-retry-factor=3',
      '--json',
      '--loglevel=silent',
    ],
    { limitMinutes: 30, hear: (text) => (answer += text) },
  )
  if (problem) refuse(`The packages are not installed: ${reasonIn(answer, problem)}`)
}

if (!isNewEnough()) {
  refuse(`Faultline needs Node 20.19 or newer (of the 22s, 22.12); this is ${process.version}. See https://nodejs.org/`)
}
if (/[#?]/.test(root)) {
  refuse(`Faultline cannot be built where a folder has # or ? in its name: rename it, or move ${root}`)
}
if (!isInstalled()) await install()

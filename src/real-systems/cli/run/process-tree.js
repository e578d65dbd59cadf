/** Imports only Node built-ins, because the watchdog in `node-process.ts` runs the text of this file. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** Returns a file of `/proc`, or `''` if the process has ended or belongs to another user. @param {string} path */
function readProcFile(path) {
  try {
    return readFileSync(`/proc/${path}`, 'latin1')
  } catch {
    return ''
  }
}

/**
 * Returns the processes that are in the session of `root` or have `mark` in their environment, and their descendants.
 * Finds them only on Linux.
 * @param {number | undefined} root @param {string} mark
 */
function listProcessTree(root, mark) {
  const pids = (existsSync('/proc/self/stat') ? readdirSync('/proc') : []).map(Number).filter(Boolean)
  const processes = pids.map((pid) => {
    const stat = readProcFile(`${pid}/stat`)
    const [, , parent, , session] = stat.slice(stat.lastIndexOf(')')).split(' ').map(Number)
    return { pid, parent, session }
  })
  const tree = new Set(pids.filter((pid) => readProcFile(`${pid}/environ`).includes(mark)))
  if (root !== undefined) tree.add(root)
  for (const member of tree) {
    for (const { pid, parent, session } of processes) if (parent === member || session === member) tree.add(pid)
  }
  return [...tree].filter((pid) => pid !== root)
}

/**
 * Sends a signal to the process group of `root`, and to every other process that `root` has started. If `root` is
 * not known, `mark` identifies it.
 * @param {number | undefined} root @param {string} mark @param {'SIGSTOP' | 'SIGCONT' | 'SIGKILL'} signal
 */
export function signalProcessTree(root, mark, signal) {
  const signaled = new Set()
  const group = root === undefined ? [] : [-root]
  let targets = [...group, ...listProcessTree(root, mark)]
  while (targets.length > 0) {
    for (const target of targets) {
      signaled.add(target)
      try {
        process.kill(target, signal)
      } catch {
        // The process has already ended.
      }
    }
    // A process may have started another one since it was listed.
    targets = signal === 'SIGCONT' ? [] : listProcessTree(root, mark).filter((pid) => !signaled.has(pid))
  }
}

/** Runs child processes with a time limit. */
import { spawn, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('..', import.meta.url))

/** Node's flags for a process that simulates many runs. A larger young generation needs fewer garbage collections. */
export const simulationFlags = ['--min-semi-space-size=64', '--max-semi-space-size=64']

const isWindows = process.platform === 'win32'
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP']

/**
 * Runs a program in the project root. Kills it and its children after `limitMinutes`.
 * @param {string} command
 * @param {string[]} args
 * @param {{ limitMinutes: number, env?: Record<string, string>, onStdout?: (text: string) => void, detached?: boolean }} options
 *   `onStdout` receives the output instead of the terminal. With `detached: false` the program stays in this
 *   process group, so that it dies with the group; its own children are then not ended.
 * @returns {Promise<string>} an error message, or an empty string on success
 */
export function runProcess(command, args, { limitMinutes, env = {}, onStdout, detached = true }) {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: root,
      env: { ...process.env, ...env },
      stdio: ['ignore', onStdout ? 'pipe' : 'inherit', 'inherit'],
      // Use a separate process group, so that the whole process tree can be killed.
      detached: detached && !isWindows,
    })
    if (onStdout) child.stdout?.setEncoding('utf8').on('data', onStdout)
    const kill = () => {
      if (child.pid === undefined) return
      if (isWindows) spawnSync('taskkill', ['/pid', `${child.pid}`, '/T', '/F'])
      else {
        try {
          process.kill(detached ? -child.pid : child.pid, 'SIGKILL')
        } catch {
          // The process group has already ended.
        }
      }
    }
    let timedOut = false
    const timer = setTimeout(() => {
      timedOut = true
      kill()
    }, limitMinutes * 60_000)
    // On these signals Node would end without an `exit` event, and the child would keep running.
    const interrupt = () => process.exit(130)
    for (const signal of signals) process.once(signal, interrupt)
    process.once('exit', kill)
    /** @param {string} problem */
    const finish = (problem) => {
      clearTimeout(timer)
      for (const signal of signals) process.off(signal, interrupt)
      process.off('exit', kill)
      resolve(problem)
    }
    child.on('error', (error) => finish(error.message))
    child.on('close', (status, signal) => {
      if (timedOut) finish(`took longer than ${limitMinutes} minutes`)
      else if (signal) finish(`was terminated by ${signal}`)
      else finish(status === 0 ? '' : `exit status ${status}`)
    })
  })
}

/**
 * Runs npm, using the same installation that started this script if there is one.
 * @param {string[]} args
 * @param {Parameters<typeof runProcess>[2]} options
 */
export function runNpm(args, options) {
  const caller = process.env['npm_execpath']
  if (caller?.endsWith('npm-cli.js')) return runProcess(process.execPath, [caller, ...args], options)
  return isWindows ? runProcess('cmd', ['/c', 'npm', ...args], options) : runProcess('npm', args, options)
}

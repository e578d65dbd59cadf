import { execFile } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'

const POLL_MS = 200

/** @param {number} pid */
function isRunning(pid) {
  try {
    // A zombie process still accepts signals until its parent reaps it.
    const status = `/proc/${pid}/status`
    return process.kill(pid, 0) && !(existsSync(status) && /^State:\s+Z/m.test(readFileSync(status, 'utf8')))
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM'
  }
}

/**
 * Exits this process when the npm process that started it ends. npm runs a script through a shell, which does not pass
 * signals on, and npm cannot pass SIGKILL on at all.
 * @param {string} npmPid the shell's `$PPID`. `cmd.exe` does not expand it, so on Windows the shell's parent is looked up.
 */
export function exitWithNpm(npmPid) {
  const parentPid = process.ppid
  const ancestors = [parentPid]
  /** @param {string} text */
  const watch = (text) => Number(text) > 1 && ancestors.push(Number(text))
  if (process.platform === 'win32') {
    const query = `(Get-CimInstance Win32_Process -Filter 'ProcessId=${parentPid}').ParentProcessId`
    execFile('powershell', ['-NoProfile', '-Command', query], { windowsHide: true }, (_error, output) => watch(output))
  } else watch(npmPid)
  setInterval(() => {
    if (process.ppid !== parentPid || !ancestors.every(isRunning)) process.exit()
  }, POLL_MS).unref()
}

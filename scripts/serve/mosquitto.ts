/** Runs Mosquitto with the documented configuration, for tests. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { networkInterfaces, tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { root } from '../process.mjs'

const configDir = join(root, 'docs/mosquitto')

export const mosquitto = {
  url: 'ws://127.0.0.1:9001/',
  login: { username: 'lecturer', password: 'chalk' },
}

/**
 * Starts Mosquitto and returns a function that kills it. Throws outside a private network namespace, because version
 * 2.0.11 listens on all interfaces.
 */
export async function startMosquitto(): Promise<() => Promise<void>> {
  if (Object.keys(networkInterfaces()).join() !== 'lo')
    throw new Error('Mosquitto is only started in a network namespace of its own: `npm run soak` makes one.')
  const folder = mkdtempSync(join(tmpdir(), 'faultline-mosquitto-'))
  chmodSync(folder, 0o755)
  const configuration = readFileSync(join(configDir, 'faultline.conf'), 'utf8').replaceAll('/etc/mosquitto', folder)
  // Mosquitto drops privileges, but a namespace may have no other user to switch to.
  writeFileSync(join(folder, 'faultline.conf'), `user ${userInfo().username}\n${configuration}`)
  copyFileSync(join(configDir, 'faultline.acl'), join(folder, 'faultline.acl'))
  const { username, password } = mosquitto.login
  execFileSync('mosquitto_passwd', ['-c', '-b', join(folder, 'faultline.passwd'), username, password])
  const child = spawn('mosquitto', ['-c', join(folder, 'faultline.conf')], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let log = ''
  await new Promise<void>((resolve, reject) => {
    child.stderr.on('data', (text: Buffer) => {
      log += String(text)
      if (log.includes(' running')) resolve()
    })
    child.on('error', reject).on('exit', () => reject(new Error(`Mosquitto did not start:\n${log}`)))
  })
  return async () => {
    if (child.kill('SIGKILL')) await once(child, 'exit')
    rmSync(folder, { recursive: true, force: true })
  }
}

import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { signalProcessTree } from './process-tree.js'
// oxlint-disable-next-line import/default -- Vite provides the text as the default export
import processTreeSource from './process-tree.js?raw'

const MAX_LINE_CHARS = 4 * 1024 * 1024

/** How long to wait for the last output of a process that has exited, if its children keep the pipes open. */
const DRAIN_MS = 200

const isWindows = process.platform === 'win32'

export type OutputStream = 'stdout' | 'stderr'

export interface NodeProcessListener {
  onLine(stream: OutputStream, text: string): void
  /** `problem` completes a sentence whose subject is the node. */
  onFailure(problem: string): void
}

/**
 * Starts a shell that kills a node's processes when the runner ends. The runner cannot handle SIGKILL, but the shell's
 * stdin closes even then. The shell starts Node only at that point, to save memory.
 *
 * It starts before the node, because the runner can be killed between the two. The node's pid follows on stdin.
 */
function startWatchdog(mark: string): ChildProcess {
  const script = `${processTreeSource}\nsignalProcessTree(Number(process.argv[1]) || undefined, '${mark}', 'SIGKILL')`
  const command = [process.execPath, '--input-type=module', '--eval', script]
  const shellScript = 'read pid; read end; "$@" $pid || kill -s KILL -- "-${pid:?}"'
  const watchdog = spawn('/bin/sh', ['-c', shellScript, 'watchdog', ...command], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })

  watchdog.unref()
  watchdog.stdin?.on('error', () => {})
  return watchdog.on('error', () => {})
}

/** A program that runs as one node, without a shell. Signals also reach the processes that it starts. */
export class NodeProcess {
  private readonly child: ChildProcess
  private readonly watchdog: ChildProcess | undefined
  /** Passed on in the environment, so it identifies a daemon that has left both its session and its parent. */
  private readonly mark = randomUUID()
  private isKilled = false
  private unsent = ''

  constructor([file = '', ...args]: readonly string[], listener: NodeProcessListener) {
    if (!isWindows) this.watchdog = startWatchdog(this.mark)
    const child = spawn(file, args, { detached: !isWindows, env: { ...process.env, FAULTLINE_PROCESS: this.mark } })
    this.child = child
    if (child.pid !== undefined) this.watchdog?.stdin?.write(`${child.pid}\n`)

    const fail = (problem: string) => this.isKilled || listener.onFailure(problem)
    for (const stream of ['stdout', 'stderr'] as const) {
      let rest = ''
      const emit = (text: string) => {
        if (text.length > MAX_LINE_CHARS)
          fail(
            `wrote more than ${MAX_LINE_CHARS} characters to ${stream} without a newline. End each line with a newline.`,
          )
        else if (!this.isKilled) listener.onLine(stream, text.endsWith('\r') ? text.slice(0, -1) : text)
      }
      child[stream]?.setEncoding('utf8').on('data', (chunk: string) => {
        const lines = chunk.split('\n')
        lines[0] = rest + (lines[0] ?? '')
        rest = lines.pop() ?? ''
        for (const line of lines) emit(line)
        if (rest.length > MAX_LINE_CHARS) emit(rest)
      })
      child[stream]?.on('end', () => stream === 'stderr' && rest && emit(rest))
    }
    // Writing fails after the process has exited, which is reported below.
    child.stdin?.on('error', () => {})
    child.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      const reasons: Record<string, string> = {
        ENOENT: 'the file or its interpreter does not exist. Check the path, such as ./my-node',
        EACCES: 'it is not executable. Use chmod +x, or put the interpreter first, as in python3 node.py',
      }
      fail(`could not start '${file}': ${reasons[code ?? ''] ?? message}.`)
    })
    child.on('exit', (code, signal) => {
      const detail = signal ? `was ended by ${signal}` : `exited with status ${code}`
      const report = () => fail(`${detail}. A node must keep running and reading stdin.`)
      child.on('close', report)
      setTimeout(report, DRAIN_MS).unref()
    })
  }

  /** Queues a line for stdin. `flush` writes all queued lines with one system call. */
  send(line: string): void {
    this.unsent += `${line}\n`
  }

  flush(): void {
    if (this.unsent) this.child.stdin?.write(this.unsent)
    this.unsent = ''
  }

  signal(name: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): void {
    const { pid } = this.child
    if (pid === undefined || this.isKilled) return
    if (isWindows) return void spawnSync('taskkill', ['/pid', `${pid}`, '/t', '/f'])
    signalProcessTree(pid, this.mark, name)
  }

  /** Kills the process, also if it is stopped. The listener is not called again. */
  kill(): void {
    this.signal('SIGKILL')
    this.isKilled = true
    this.watchdog?.kill('SIGKILL')
    for (const pipe of this.child.stdio) pipe?.destroy()
  }
}

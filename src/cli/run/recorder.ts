import { setTimeout as sleep } from 'node:timers/promises'
import { deflateRawSync } from 'node:zlib'
import { toNodeSpecs } from '../../core/engine/scenario/node-names.ts'
import type { Intervention } from '../../core/engine/faults/interventions.ts'
import { microsToMs, msToMicros, type Micros, type NodeId } from '../../core/engine/protocol.ts'
import { defaultRunBudget, getStepLimit, unlimitedRunBudget } from '../../core/engine/run/budget.ts'
import { createRunPlan, buildPlanNodes, planWithInterventions, type RunPlan } from '../../core/engine/plan.ts'
import type { Scenario, WorkloadOpSpec } from '../../core/engine/scenario/schema.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import {
  InvalidLineError,
  RAW_STDOUT_LINE_KEY,
  parseStdioLine,
  type MaelstromBody,
  type StdioLine,
} from '../../core/recording/maelstrom-lines.ts'
import { createRecordedProtocol } from '../../core/recording/protocol.ts'
import { RecordedTape } from '../../core/recording/recorded-tape.ts'
import { encodeTape, withRecordingDigest, recordingSizeLimits } from '../../core/recording/recording-file.ts'
import type { MaelstromWorkloadName } from '../../core/recording/maelstrom-workloads.ts'
import { truncate } from '../../lib/truncate.ts'
import { addMessageId, serializeMessage, MaelstromNode, SETUP_CLIENT_ID } from './maelstrom-node.ts'
import { findLikelyLeader, type PlannedFault } from './random-faults.ts'
import { createService, serviceIds } from './maelstrom-services.ts'

export interface RealRunOptions {
  /** The nodes, clients, requests, script and network, with the protocol `recorded`. Services are added on first use. */
  readonly scenario: Scenario
  readonly workload: MaelstromWorkloadName
  /** A description of the program for readers of the recording. It must not contain a local path. */
  readonly source: string
  readonly command: readonly string[]
  /** Faults in time order, whose targets are chosen during the run. They are added to the script. */
  readonly faults?: readonly PlannedFault[]
  /** The neighbors of each server, if the nodes must get a `topology` request. */
  readonly topology?: Readonly<Record<NodeId, readonly NodeId[]>>
  /**
   * If set, `endMs` is only a limit. When the script has ended and all requests have completed, the clients wait for
   * `delayMs` and send these requests. The run ends when those have completed too.
   */
  readonly finalRequests?: { readonly delayMs: number; readonly requests: readonly WorkloadOpSpec[] }
  readonly initTimeoutMs?: number
  /** Ends the run early. */
  readonly signal?: AbortSignal
}

export interface RecordedRealRun {
  /** The sealed recording. It ends early after a failure or an abort. */
  readonly scenario: Scenario
  /** The plan of the same run, whose tape is already in memory. */
  readonly plan: RunPlan
  /** The trace and the checksum of the live simulation. */
  readonly trace: readonly TraceEvent[]
  readonly checksum: string
  /** The error that ended the run. It names the node. */
  readonly failure?: { readonly node: NodeId; readonly message: string }
}

/** The most time that passes in one tick. If the runner is held up for longer, clients must not time out. */
const MAX_TICK_US = 50_000
const BUSY_TICK_EVENTS = 40

/** The services are in the middle of the stage. */
const SERVICE_POSITIONS = [0.44, 0.56, 0.32, 0.68].map((y) => [0.5, y] as const)

/**
 * Runs real processes in real time, with the simulator as their network, clients and fault injector. No process is left
 * when it returns. Throws a `ScenarioError` if the scenario is invalid.
 */
export async function recordRun(options: RealRunOptions): Promise<RecordedRealRun> {
  const recorder = new Recorder(options)
  const killAll = () => recorder.killAll()
  process.on('exit', killAll)
  try {
    await recorder.run()
  } finally {
    killAll()
    process.off('exit', killAll)
  }
  return recorder.finish()
}

class Recorder {
  private readonly options: RealRunOptions
  private readonly tape = new RecordedTape()
  private readonly servers: readonly NodeId[]
  private readonly faults: PlannedFault[]
  private readonly nodes = new Map<NodeId, MaelstromNode>()
  private readonly services = new Map<NodeId, ReturnType<typeof createService>>()
  private readonly responses: Omit<StdioLine, 'at'>[] = []
  private readonly bytesByNode = new Map<NodeId, number>()
  private tapeBytes = 0
  private hasFinalRequests = false
  private trace: TraceEvent[] = []
  private handledEvents = 0
  private simulation: Simulation
  private failure: RecordedRealRun['failure']
  private wake = () => {}

  constructor(options: RealRunOptions) {
    const { scenario, workload, faults = [] } = options
    const protocol = createRecordedProtocol(workload, this.tape, scenario)
    this.options = options
    this.faults = [...faults]
    this.servers = toNodeSpecs('n', scenario.nodes).map(({ id }) => id)
    this.simulation = new Simulation(createRunPlan(scenario, protocol, undefined, unlimitedRunBudget), {
      trace: this.trace,
    })
  }

  private get isStopped(): boolean {
    return this.failure !== undefined || this.options.signal?.aborted === true
  }

  async run(): Promise<void> {
    for (const id of this.servers) this.startNode(id)
    // The clock starts when all programs are running, however long they take to load, or when one needs a service.
    while (!this.isStopped && this.services.size === 0 && [...this.nodes.values()].some((node) => !node.needsNetwork)) {
      await sleep(2)
      this.recordLines()
    }
    let lastTickMs = performance.now()
    while (!this.isStopped) {
      const { at, plan } = this.simulation
      const elapsed = msToMicros(performance.now() - lastTickMs)
      lastTickMs += microsToMs(elapsed)
      const eventsBefore = this.handledEvents
      this.advanceTo(Math.min(at + Math.max(1, Math.min(elapsed, MAX_TICK_US)), plan.endsAt))
      if (this.simulation.at === plan.endsAt || this.endWorkload()) return this.failIfNeverReady()
      this.recordLines()
      // A busy run handles its messages in larger batches, which need fewer system calls.
      await (this.handledEvents - eventsBefore > BUSY_TICK_EVENTS ? sleep(3) : this.waitForEvent())
    }
  }

  killAll(): void {
    for (const node of this.nodes.values()) node.kill()
  }

  finish(): RecordedRealRun {
    const { workload, source } = this.options
    const end = this.playLastLines()
    const endMs = microsToMs(end)
    const { scenario: planned, protocol } = this.simulation.plan
    const isPast = ({ atMs = 0 }) => atMs <= endMs
    const scenario = withRecordingDigest({
      ...planned,
      endMs,
      workload: (planned.workload ?? []).filter(isPast),
      script: planned.script.filter(isPast),
      recording: {
        source,
        workload,
        tape: encodeTape(
          this.tape.lines.filter(({ at }) => at <= end),
          deflateRawSync,
        ),
      },
    })
    const plan = createRunPlan(scenario, protocol, undefined, unlimitedRunBudget)
    const { trace, failure } = this
    return { scenario, plan, trace, checksum: this.simulation.checksum(), ...(failure && { failure }) }
  }

  /** Returns the end of the recording. After a failure such as a flood, that is the last time that the page can reach. */
  private playLastLines(): Micros {
    const { simulation, tape } = this
    simulation.runTo(Math.max(1, simulation.at, tape.lines.at(-1)?.at ?? 0))
    if (!this.failure) return simulation.at
    const stepLimit = getStepLimit({ ...simulation.plan, workload: [] }, defaultRunBudget)
    const tooLate = this.trace.find(({ step }) => step >= stepLimit)?.at ?? Infinity
    return Math.max(1, Math.min(simulation.at, tooLate - 1))
  }

  private waitForEvent(): Promise<void> {
    const { nextAt, at } = this.simulation
    const waitMs = microsToMs(Math.min(nextAt - at, MAX_TICK_US / 2))
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, Math.ceil(waitMs))
      // Lines wait for the timer if it is about to fire.
      this.wake = () => {
        this.wake = () => {}
        if (waitMs <= 1) return
        clearTimeout(timer)
        setImmediate(resolve)
      }
    })
  }

  private advanceTo(now: Micros): void {
    while (this.faults[0] && msToMicros(this.faults[0].atMs) <= now) {
      const fault = this.faults.shift() as PlannedFault
      this.addToScript(fault.choose(findLikelyLeader(this.simulation, this.trace)))
    }
    this.simulation.runTo(now)
    let hasIntervened = false
    for (const event of this.trace.slice(this.handledEvents)) {
      hasIntervened ||= event.kind === 'script'
      if (event.kind === 'deliver') this.deliver(event.messageId.from, event.node, event.message as MaelstromBody)
      else if (event.kind === 'start' && event.isRestart && this.servers.includes(event.node))
        this.startNode(event.node)
    }
    this.handledEvents = this.trace.length
    for (const node of this.nodes.values()) node.flush()
    for (const { id, up } of hasIntervened ? this.simulation.nodeStates : []) {
      if (up === 'down') this.killNode(id)
      else this.nodes.get(id)?.setPaused(up === 'paused')
    }
  }

  private deliver(from: NodeId, to: NodeId, message: MaelstromBody): void {
    const [node, service] = [this.nodes.get(to), this.services.get(to)]
    if (!node && !service) return
    const line = message[RAW_STDOUT_LINE_KEY] ?? serializeMessage(from, to, message)
    const isResponse = this.services.has(from) || typeof message['in_reply_to'] === 'number'
    node?.deliver(this.servers.includes(from) ? addMessageId(line) : line, isResponse)
    if (!service) return
    const { dest, text } = service(line)
    if (this.simulation.plan.nodes.some(({ id }) => id === dest))
      this.responses.push({ node: to, stream: 'stdout', text })
    else
      this.fail(
        from,
        `sent ${to} a request whose "src" is not a node. Use the "node_id" from init. The line is: ${truncate(line, 200)}`,
      )
  }

  /** Appends the new lines to the tape, just after the current time. A paused node's lines wait until it resumes. */
  private recordLines(): void {
    const at = this.simulation.at + 1
    for (const response of this.responses.splice(0)) this.recordLine({ at, ...response })
    for (const [id, node] of this.nodes) {
      if (node.isPaused) continue
      for (const { stream, text } of node.unrecorded.splice(0)) this.recordLine({ at, node: id, stream, text })
      if (node.failure) this.fail(id, node.failure)
    }
  }

  private recordLine(line: StdioLine): void {
    if (this.failure) return
    const { node: id, stream, text } = line
    try {
      const output = parseStdioLine(line)
      const node = this.nodes.get(id)
      if (output?.send?.to === SETUP_CLIENT_ID) return node?.handleSetupResponse(output.send.message, text)
      if (node && output?.send) node.needsNetwork = true
      if (this.reserveTapeSpace(line)) this.tape.append(line, this.findOrAddNode, output)
    } catch (error) {
      if (!(error instanceof InvalidLineError)) throw error
      this.fail(id, `wrote a line to ${stream} that ${error.message}. The line is: ${truncate(text, 200) || '(empty)'}`)
    }
  }

  private reserveTapeSpace({ node, text }: StdioLine): boolean {
    const bytes = Buffer.byteLength(text) + node.length + 16
    this.bytesByNode.set(node, (this.bytesByNode.get(node) ?? 0) + bytes)
    this.tapeBytes += bytes
    if (this.tapeBytes <= recordingSizeLimits.bytes && this.tape.lines.length < recordingSizeLimits.lines) return true
    const [[largest] = [node]] = [...this.bytesByNode].toSorted((a, b) => b[1] - a[1])
    const limits = `${recordingSizeLimits.bytes / 1024 / 1024} MiB or ${recordingSizeLimits.lines} lines`
    this.fail(
      largest,
      `wrote the most output, and together the nodes exceeded ${limits}. Write less, or reduce --seconds or --rate.`,
    )
    return false
  }

  /** Returns true if a node exists. A service joins on first use, so that a recording shows only those that were used. */
  private readonly findOrAddNode = (id: NodeId): boolean => {
    const { plan } = this.simulation
    if (plan.nodes.some((node) => node.id === id)) return true
    if (!serviceIds.includes(id)) return false
    const service = { id, name: id, role: 'service', at: SERVICE_POSITIONS[this.services.size] }
    this.services.set(id, createService(id, plan.seed))
    this.replan({ nodes: [...toNodeSpecs('n', plan.scenario.nodes), service] })
    return true
  }

  /** Adds the final requests when the clients are done. Returns true when those have completed too. */
  private endWorkload(): boolean {
    const { finalRequests } = this.options
    const { at, plan, operations } = this.simulation
    const lastMs = Math.max(plan.workload.at(-1)?.atMs ?? 0, plan.script.at(-1)?.atMs ?? 0)
    if (!finalRequests || this.faults.length > 0 || at <= msToMicros(lastMs)) return false
    if (operations.some(({ outcome }) => outcome === 'open')) return false
    if (this.hasFinalRequests || finalRequests.requests.length === 0) return true
    const atMs = Math.ceil(microsToMs(at)) + finalRequests.delayMs
    this.hasFinalRequests = true
    this.replan({ workload: [...plan.workload, ...finalRequests.requests.map((request) => ({ ...request, atMs }))] })
    return false
  }

  /** Simulates the past again with a changed scenario. The change must not affect what the processes have received. */
  private replan(change: Partial<Pick<Scenario, 'nodes' | 'workload'>>): void {
    const { plan, at } = this.simulation
    const scenario = { ...plan.scenario, ...change }
    // The processes are waiting, and validating a long workload again would take too long.
    const changed = {
      ...plan,
      scenario,
      nodes: buildPlanNodes(scenario, plan.protocol),
      workload: change.workload ?? plan.workload,
    }
    this.trace = []
    this.simulation = new Simulation(changed, { trace: this.trace })
    this.simulation.runTo(at)
    this.handledEvents = this.trace.length
  }

  /** Adds interventions that are later than the current time. */
  private addToScript(interventions: readonly Intervention[]): void {
    const { simulation, trace } = this
    const plan = planWithInterventions(simulation.plan, [...simulation.plan.script, ...interventions])
    this.simulation = new Simulation(plan, { trace }, simulation.snapshot())
  }

  private startNode(id: NodeId): void {
    const { command, topology, initTimeoutMs = 10_000 } = this.options
    const init = { type: 'init', node_id: id, node_ids: this.servers }
    const setupRequests = topology ? [init, { type: 'topology', topology }] : [init]
    const [now, onOutput] = [() => this.simulation.at, () => this.wake()]
    this.killNode(id)
    this.nodes.set(id, new MaelstromNode({ id, command, setupRequests, initTimeoutMs, now, onOutput }))
  }

  private killNode(id: NodeId): void {
    const node = this.nodes.get(id)
    if (node?.failure) this.fail(id, node.failure)
    node?.kill()
    this.nodes.delete(id)
  }

  /** A run can be shorter than the timeout for `init`. A node that was restarted may still be loading. */
  private failIfNeverReady(): void {
    for (const [id, { unansweredSetup }] of this.nodes) {
      const wasRestarted = this.trace.some((event) => event.kind === 'start' && event.isRestart && event.node === id)
      if (unansweredSetup && !wasRestarted)
        this.fail(
          id,
          `did not answer ${unansweredSetup} before the run ended. It must write ${unansweredSetup}_ok to stdout.`,
        )
    }
  }

  private fail(node: NodeId, problem: string): void {
    this.failure ??= { node, message: `${node} ${problem}` }
  }
}

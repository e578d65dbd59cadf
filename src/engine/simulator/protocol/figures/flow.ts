import type { Micros, NodeId } from '../../protocol.ts'

/** Requests or data that pass through stages from left to right. The stages hold either nodes or tasks. */
export type FlowData = NodeFlow | TaskFlow

/** `granted` is a right such as a lease. `waiting` is unfinished or out of date. */
export type FlowStatus = 'plain' | 'empty' | 'granted' | 'waiting' | 'done'

export interface NodeFlow {
  readonly description: string
  readonly columns: readonly NodeColumn[]
  /** The nodes to place above the columns. Nodes that are named nowhere go below them. */
  readonly above?: readonly NodeId[]
  readonly arrows: readonly FlowArrow[]
  /** True if the graph still shows what the nodes store, because they have no cards. */
  readonly keepsData?: boolean
  /** The number by which the flow is judged, such as the mean response time. */
  readonly result?: { readonly label: string; readonly value: string }
  readonly chart?: FlowChart
}

/** Two rates over time. The axis begins at `from`, and has room for `intervalCount` intervals. */
export interface FlowChart {
  readonly from: Micros
  readonly intervalUs: Micros
  readonly intervalCount: number
  readonly bars: RateSeries
  readonly line: RateSeries
  readonly events: readonly { readonly at: Micros; readonly label: string }[]
}

export interface RateSeries {
  readonly name: string
  /** The rate per second in each interval that has ended. */
  readonly rates: readonly number[]
}

export interface NodeColumn {
  readonly heading: string
  readonly nodes: readonly FlowNode[]
  /** The number of cards to leave space for at each node. It must not change during a run. */
  readonly cardCount?: number
  /** Only for the last column, whose nodes then have their queues beside them. */
  readonly queueHeading?: string
}

export interface FlowNode {
  readonly id: NodeId
  readonly cards?: readonly FlowCard[]
  /** The requests at the node, oldest first. */
  readonly queue?: readonly { readonly text: string; readonly isActive: boolean }[]
}

export interface FlowCard {
  readonly text: string
  readonly status?: FlowStatus
  /** True for a line of text without a frame, such as the heading of the next cards. */
  readonly isCaption?: boolean
  /** A period that runs down, such as a lease. Both values are in true simulation time. */
  readonly dial?: { readonly endsAt: Micros; readonly durationUs: Micros } | undefined
  /** True if the dial is shown without the time that is left. */
  readonly hidesTime?: boolean
}

export interface FlowArrow {
  readonly from: NodeId
  readonly to: NodeId
  readonly label?: string
  readonly status?: FlowStatus
}

export interface TaskFlow {
  readonly description: string
  /** The nodes that run the tasks. They are shown beside the flow, in a line of their own. */
  readonly workers: readonly NodeId[]
  readonly stages: readonly TaskStage[]
}

interface TaskStage {
  readonly heading: string
  /** The name of the step that leads to this stage, such as `Shuffle`. */
  readonly inputHeading?: string
  readonly tasks: readonly FlowTask[]
}

export interface FlowTask {
  /** The parts of the line above the task, most important first: its name, its worker and its state. */
  readonly tags: readonly string[]
  readonly status: FlowStatus
  /** The task's data. Words and inputs of one `group` have one color. */
  readonly words: readonly { readonly text: string; readonly group?: number }[]
  /** The tasks of the previous stage that this one reads, by index. */
  readonly inputs: readonly { readonly task: number; readonly isRead: boolean; readonly group?: number }[]
  readonly worker?: NodeId | undefined
}

import type { WorksheetViewState } from '../case-kind.ts'
import {
  findCausalPath,
  getSpaceTimeEventGraph,
  type DiagramEvent,
  type DiagramMessage,
  type SpaceTimeCase,
} from './diagram-model.ts'

export const getDiagramEventShapeId = ({ name }: Pick<DiagramEvent, 'name'>): string => `event ${name}`

export const getDiagramMessageShapeId = ({ send, receive }: DiagramMessage): string =>
  `message ${send.name} ${receive?.name ?? '-'}`

/** Returns the selected event or message. `compared` is the event that was selected before the selected event. */
export function getDiagramSelection(diagram: SpaceTimeCase, view: WorksheetViewState) {
  const { events, messages } = getSpaceTimeEventGraph(diagram)
  const event = events.find((candidate) => getDiagramEventShapeId(candidate) === view['selected'])
  const compared =
    event && events.find((other) => other !== event && getDiagramEventShapeId(other) === view['compared'])
  return {
    event,
    compared,
    path: compared && findCausalPathEitherWay(diagram, event.name, compared.name),
    message: messages.find((message) => getDiagramMessageShapeId(message) === view['selected']),
  }
}

/** Returns `undefined` if the events are concurrent. */
export const findCausalPathEitherWay = (diagram: SpaceTimeCase, a: string, b: string): DiagramEvent[] | undefined =>
  findCausalPath(diagram, a, b) ?? findCausalPath(diagram, b, a)

import type { WorksheetViewState } from '../case-kind.ts'
import { findCausalPath, getEventGraph, type DiagramEvent, type DiagramMessage, type SpaceTimeCase } from './model.ts'

export const getEventShapeId = ({ name }: Pick<DiagramEvent, 'name'>): string => `event ${name}`

export const getMessageShapeId = ({ send, receive }: DiagramMessage): string =>
  `message ${send.name} ${receive?.name ?? '-'}`

/** Returns the selected event or message. `compared` is the event that was selected before the selected event. */
export function getDiagramSelection(diagram: SpaceTimeCase, view: WorksheetViewState) {
  const { events, messages } = getEventGraph(diagram)
  const event = events.find((candidate) => getEventShapeId(candidate) === view['selected'])
  const compared = event && events.find((other) => other !== event && getEventShapeId(other) === view['compared'])
  return {
    event,
    compared,
    path: compared && findCausalPathEitherWay(diagram, event.name, compared.name),
    message: messages.find((message) => getMessageShapeId(message) === view['selected']),
  }
}

/** Returns `undefined` if the events are concurrent. */
export const findCausalPathEitherWay = (diagram: SpaceTimeCase, a: string, b: string): DiagramEvent[] | undefined =>
  findCausalPath(diagram, a, b) ?? findCausalPath(diagram, b, a)

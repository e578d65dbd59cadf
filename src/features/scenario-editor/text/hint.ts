import { parseTree } from 'jsonc-parser'
import type { Protocol } from '../../../core/engine/protocol.ts'
import { formatChoices } from '../../../core/engine/errors.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { OpSpec, Scenario } from '../../../core/engine/scenario.ts'
import { engineNotes } from '../../../core/engine/trace.ts'
import { isClient, isSame, listed } from '../edits/listed.ts'
import { placeOf } from './syntax.ts'
import { problemOf, type TextProblem } from './read.ts'
import { strings } from './strings.ts'
import { getDescendantStates } from '../../../core/engine/statechart/traversal.ts'

interface Hint {
  readonly path: string
  readonly message: string
}

/** The first thing in a scenario that can run, but in which something will never happen as it is written. */
export function hintIn(text: string, scenario: Scenario, protocol: Protocol): TextProblem | null {
  const { workload = [], script, stops = [], beats = [] } = scenario
  const [hint] = [
    ...ofPlaces(scenario),
    ...workload.flatMap((line, i) => ofRequest(line, `workload[${i}]`, scenario, protocol)),
    ...script.flatMap((line, i) => [
      ...isLate(line.atMs, `script[${i}].atMs`, scenario),
      ...ofLine(line, `script[${i}]`, scenario, protocol),
    ]),
    ...stops.flatMap(({ when }, i) =>
      typeof when === 'number'
        ? isLate(when, `stops[${i}].when`, scenario)
        : isNoNote(when.note, `stops[${i}].when.note`, protocol),
    ),
    ...beats.flatMap(({ atMs }, i) => isLate(atMs, `beats[${i}].atMs`, scenario)),
  ]
  const root = hint && parseTree(text)
  return root ? problemOf(text, hint.path, { ...placeOf(root, hint.path), message: hint.message }) : null
}

const ofPlaces = (scenario: Scenario): readonly Hint[] =>
  (['nodes', 'clients'] as const).flatMap((field) =>
    listed(scenario)[field].flatMap(({ at }, i) => {
      const place = `${field}[${i}].at`
      return at?.some((share) => share < 0 || share > 1)
        ? [{ path: place, message: strings.offStage({ place, at: JSON.stringify(at) }) }]
        : []
    }),
  )

function ofLine(line: Intervention, path: string, scenario: Scenario, protocol: Protocol): readonly Hint[] {
  if (line.do === 'op') return [...isToClient(line, path, scenario), ...isKeyless(line, path, protocol)]
  if ('type' in line && line.type !== undefined) {
    const types = messagesOf(protocol)
    const place = `${path}.type`
    const type = JSON.stringify(line.type)
    if (!types.includes(line.type))
      return [{ path: place, message: strings.noSuchMessage({ place, type, types: formatChoices(types) }) }]
  }
  if (line.do === 'partition' && line.sides.filter(({ length }) => length > 0).length < 2) {
    const place = `${path}.sides`
    return [{ path: place, message: strings.oneSide({ place }) }]
  }
  if ('from' in line && line.from !== undefined && line.to !== undefined && isSame(line.from, line.to)) {
    const place = `${path}.to`
    return [{ path: place, message: strings.sameEnds({ place }) }]
  }
  return []
}

function isNoNote(note: string, place: string, { noteTemplates: words }: Protocol): readonly Hint[] {
  const notes = [...Object.keys(words), ...engineNotes]
  return notes.includes(note)
    ? []
    : [
        {
          path: place,
          message: strings.noSuchNote({ place, note: JSON.stringify(note), notes: formatChoices(notes) }),
        },
      ]
}

function ofRequest(line: OpSpec, path: string, scenario: Scenario, protocol: Protocol): readonly Hint[] {
  const { atMs = 0, untilMs = Infinity, every, poissonPerSecond } = line
  const place = `${path}.untilMs`
  const isNever = (every ?? poissonPerSecond) !== undefined && untilMs <= atMs
  return [
    ...isLate(atMs, `${path}.atMs`, scenario),
    ...(isNever ? [{ path: place, message: strings.never({ place, untilMs, atMs }) }] : []),
    ...isToClient(line, path, scenario),
    ...isKeyless(line, path, protocol),
  ]
}

/** What clients write and read has a name, unless the service chooses it. */
function isKeyless({ op, key }: Pick<OpSpec, 'op' | 'key'>, path: string, { operations }: Protocol): readonly Hint[] {
  const { semantics: does, takes } = operations.find((each) => each.op === op) ?? {}
  const place = `${path}.key`
  return key === undefined && does !== undefined && takes?.includes('key')
    ? [{ path: place, message: strings.noKey({ place }) }]
    : []
}

function isLate(at: unknown, place: string, { endMs }: Scenario): readonly Hint[] {
  return typeof at === 'number' && at > endMs ? [{ path: place, message: strings.late({ place, at, endMs }) }] : []
}

function isToClient({ to, node }: Pick<OpSpec, 'to' | 'node'>, path: string, scenario: Scenario) {
  const servers = formatChoices(listed(scenario).nodes.map(({ id }) => id))
  return Object.entries({ to, node }).flatMap(([field, id]): readonly Hint[] => {
    if (id === undefined || !isClient(scenario, id)) return []
    const place = `${path}.${field}`
    return [{ path: place, message: strings.toClient({ place, client: JSON.stringify(id), servers }) }]
  })
}

/** All types of message that a protocol has: each is heard by somebody. */
export function messagesOf({ roles, timers, source }: Protocol): readonly string[] {
  const others = new Set(['*', 'start', 'op', ...timers.map((timer) => `${timer}Timeout`)])
  const states = Object.values(roles).flatMap(({ machine }) => [machine.root, ...getDescendantStates(machine.root)])
  const heard = new Set(states.flatMap(({ transitions }) => [...transitions.keys()]))
  // The chart of a program takes whatever comes; its handlers say what that is.
  for (const handler of Object.keys(source?.handlers ?? {})) {
    if (handler.startsWith('on ')) heard.add(handler.slice('on '.length))
  }
  return [...heard].filter((type) => !others.has(type))
}

import type { BootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { BITS, fingerPoint, isUpTo, pointOf } from './circle.ts'
import type { Config, Peer } from './definitions.ts'

/** It knows the circle as it is when all are well, and nothing of what has happened since. */
export function boot({ self, members, config }: BootInfo<Config>): Peer {
  const before = members.at(members.indexOf(self) - 1)
  return {
    self,
    members,
    ...known(self, members, config),
    predecessor: before === undefined || before === self ? null : { id: before, heardAt: 0 },
    nextFinger: 0,
    asked: [],
    nth: 0,
    silent: [],
    found: null,
  }
}

type Known = Pick<Peer, 'rules' | 'successors' | 'fingers'>

function known(self: NodeId, members: readonly NodeId[], config: Config): Known {
  const place = members.indexOf(self)
  const others = [...members.slice(place + 1), ...members.slice(0, place)]
  const here = pointOf(members, self)
  const after = (point: number): NodeId => others.find((other) => isUpTo(point, here, pointOf(members, other))) ?? self
  const fingers = Array.from({ length: BITS }, (_, finger) => after(fingerPoint(here, finger)))
  return {
    rules: config.rules,
    successors: others.slice(0, countOf(config)),
    fingers: config.rules.fingers ? fingers : [],
  }
}

/** A rule that has been switched since decides anew whom it knows. */
export function underRules(peer: Peer, config: Config): Peer {
  const { self, members, rules } = peer
  const isSame =
    rules.fingers === config.rules.fingers && rules['several-successors'] === config.rules['several-successors']
  return isSame ? peer : { ...peer, ...known(self, members, config) }
}

/** How many successors a peer knows. */
export const countOf = ({ rules, successors }: Config): number => (rules['several-successors'] ? successors : 1)

import type { View, Message, NodeState, MessageLabel, Protocol } from '../../core/engine/protocol.ts'
import type { Visual, Collection } from '../../core/engine/visuals.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { translate } from '../../lib/i18n.ts'

// States and messages are immutable: what a protocol says about one is asked once.
const views = memoizeWeak((state: NodeState, protocol: Protocol) => protocol.view(state))
const marks = memoizeWeak((state: NodeState, protocol: Protocol) => protocol.visuals?.(state) ?? [])
const places = memoizeWeak((all: readonly Visual[]) => all.filter((mark) => mark.is === 'place'))
const labels = memoizeWeak((message: Message, protocol: Protocol) => protocol.label(message))

export const faceOf = (protocol: Protocol, state: NodeState): View => views(state, protocol)
export const marksOf = (protocol: Protocol, state: NodeState): readonly Visual[] => marks(state, protocol)
/** Where things lie on a node, in the protocol’s order. */
export const placesOf = (protocol: Protocol, state: NodeState): readonly Collection[] =>
  places(marksOf(protocol, state))
export const pillOf = (protocol: Protocol, message: Message): MessageLabel => labels(message, protocol)

/** Ids inside a text become names; longer words that merely contain one stay. */
export const named = (text: string, nameOf: (id: string) => string): string =>
  text.replaceAll(/\b[A-Za-z][\w-]*\b/g, (word) => nameOf(word))

/** What is written on a message. */
export const pillText = (protocol: Protocol, message: Message, nameOf: (id: string) => string): string =>
  named(translate(pillOf(protocol, message).text), nameOf)

import { EMBED_API_VERSION, type EmbedEvent } from './api.ts'

/** Gives the keyboard focus to the parent page, and asks it to go to its next or previous slide. */
export function forwardClicker(origin: string, direction: 1 | -1): void {
  // `focus` is one of the few methods that may be called on a window of another origin.
  parent.focus()
  const event: EmbedEvent = { type: 'leave', direction: direction === 1 ? 'next' : 'previous' }
  parent.postMessage({ faultline: EMBED_API_VERSION, ...event }, origin)
  // reveal.js runs this command by default. See https://revealjs.com/postmessage/.
  parent.postMessage(JSON.stringify({ method: direction === 1 ? 'next' : 'prev', args: [] }), origin)
}

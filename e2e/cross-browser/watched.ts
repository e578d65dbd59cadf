import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** Tells of whatever goes wrong on the page. */
const script = `
let isLeft = false
// What is still being fetched then comes to nothing, and nobody misses it.
addEventListener('beforeunload', () => (isLeft = true))
const tell = (...words) => {
  const text = words.flatMap((word) => [String(word), word?.stack]).join(' ')
  // An observer hears in the next frame what one frame had no time for.
  if (!isLeft && !text.startsWith('ResizeObserver loop')) navigator.sendBeacon('/trouble', text)
}
addEventListener('error', ({ message, filename, lineno }) => tell(message, filename, lineno))
addEventListener('unhandledrejection', ({ reason }) => tell('Rejected:', reason))
addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) => tell(violatedDirective, blockedURI))
const { error } = console
console.error = (...words) => { tell(...words); error.apply(console, words) }
`

/** The same site with a script before the page's own: not every engine hands out what its console says. */
export async function watched(site: string) {
  const troubles: string[] = []
  const server = createServer(async (request, response) => {
    if (request.url === '/trouble') {
      for await (const words of request) troubles.push(String(words))
      response.writeHead(204).end()
      return
    }
    if (request.url === '/watch.js') {
      response.writeHead(200, { 'content-type': 'text/javascript' }).end(script)
      return
    }
    const answer = await fetch(new URL(request.url ?? '', site))
    const type = answer.headers.get('content-type') ?? ''
    const body = Buffer.from(await answer.arrayBuffer())
    response.writeHead(answer.status, { 'content-type': type })
    response.end(
      type.startsWith('text/html') ? String(body).replace('<head>', '$&<script src="watch.js"></script>') : body,
    )
  })
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve)
  })
  const { port } = server.address() as AddressInfo
  return {
    address: `http://127.0.0.1:${port}/`,
    troubles,
    close: () => {
      server.closeAllConnections()
      server.close()
    },
  }
}

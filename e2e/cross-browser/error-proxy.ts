import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** An injected script that reports page errors to the proxy. */
const reporterScript = `
let isUnloading = false
// Requests that are aborted by navigation are not errors.
addEventListener('beforeunload', () => (isUnloading = true))
const report = (...words) => {
  const text = words.flatMap((word) => [String(word), word?.stack]).join(' ')
  // ResizeObserver loop warnings are harmless: the callback runs in the next frame.
  if (!isUnloading && !text.startsWith('ResizeObserver loop')) navigator.sendBeacon('/trouble', text)
}
addEventListener('error', ({ message, filename, lineno }) => report(message, filename, lineno))
addEventListener('unhandledrejection', ({ reason }) => report('Rejected:', reason))
addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) => report(violatedDirective, blockedURI))
const { error } = console
console.error = (...words) => { report(...words); error.apply(console, words) }
`

/** Starts a proxy that injects `reporterScript` into each page, because some engines do not expose their console. */
export async function startErrorProxy(siteUrl: string) {
  const errors: string[] = []
  const server = createServer(async (request, response) => {
    if (request.url === '/trouble') {
      for await (const chunk of request) errors.push(String(chunk))
      response.writeHead(204).end()
      return
    }
    if (request.url === '/watch.js') {
      response.writeHead(200, { 'content-type': 'text/javascript' }).end(reporterScript)
      return
    }
    const upstream = await fetch(new URL(request.url ?? '', siteUrl))
    const type = upstream.headers.get('content-type') ?? ''
    const body = Buffer.from(await upstream.arrayBuffer())
    response.writeHead(upstream.status, { 'content-type': type })
    response.end(
      type.startsWith('text/html') ? String(body).replace('<head>', '$&<script src="watch.js"></script>') : body,
    )
  })
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve)
  })
  const { port } = server.address() as AddressInfo
  return {
    url: `http://127.0.0.1:${port}/`,
    errors,
    close: () => {
      server.closeAllConnections()
      server.close()
    },
  }
}

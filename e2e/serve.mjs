/** Builds the site if it is out of date, and serves it on the given port with the same server as `npm start`. */
import { buildSite } from '../scripts/build/site.mjs'
import { createSiteServer, listen } from '../scripts/serve/server.mjs'

// Playwright shows only the standard error of its server.
const { done } = await buildSite({ log: console.error })
await done

// Compression would only cost time on loopback.
await listen(createSiteServer({ compress: false }), { port: Number(process.argv[2]), host: '127.0.0.1' })

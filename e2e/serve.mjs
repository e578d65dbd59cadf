/** Serves `dist` on the given port with the same server as `npm start`. Compression would only cost time on loopback. */
import { createSiteServer, listen } from '../scripts/serve/server.mjs'

await listen(createSiteServer({ compress: false }), { port: Number(process.argv[2]), host: '127.0.0.1' })

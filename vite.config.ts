import tailwind from '@tailwindcss/vite'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { book } from './scripts/config/book.js'
import { bookGroups, chunkGroups } from './scripts/config/chunks.js'
import { interpreterInline } from './scripts/config/inline-quickjs.js'
import { contentSecurityPolicy } from './scripts/config/csp.js'
import { preloads } from './scripts/config/preload.js'
import { protocolIds } from './scripts/config/protocol-ids.js'
import { scenarioCards } from './scripts/config/scenario-cards.js'
import { version } from './scripts/version.mjs'
import { parseBrokerUrl, parseHostedUrl } from './src/features/share/reachability.ts'

/** How long plugins take on a slow machine is no fault, and nobody who starts the page can mend it. */
const checks = { bundlerTimings: false }

/** A wrong address is told in one sentence, before anything is built. */
function named(read: (text?: string) => string, variable: string): string {
  try {
    return read(process.env[variable])
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    process.exit(2)
  }
}

export default defineConfig(({ mode }) => ({
  define: {
    'import.meta.env.FAULTLINE_URL': JSON.stringify(named(parseHostedUrl, 'FAULTLINE_URL')),
    'import.meta.env.FAULTLINE_VERSION': JSON.stringify(version),
  },
  // Relative, so that the build can be hosted under any path.
  base: './',
  plugins: [
    react(),
    tailwind(),
    protocolIds(),
    scenarioCards(),
    book(),
    preloads(),
    contentSecurityPolicy(named(parseBrokerUrl, 'FAULTLINE_BROKER')),
    'VITEST' in process.env && interpreterInline(),
  ],
  // A worker that plays runs loads the one protocol that it needs.
  worker: { format: 'es', plugins: () => [protocolIds()], rolldownOptions: { checks } },
  build: {
    target: 'es2022',
    // Browsers without it load the same files a little later.
    modulePreload: { polyfill: false },
    // The size budget reads it.
    manifest: true,
    rolldownOptions: {
      checks,
      output: {
        codeSplitting: {
          groups: mode === 'book' ? bookGroups : chunkGroups(),
        },
      },
    },
  },
  test: {
    include: ['{src,scripts}/**/*.test.{ts,tsx}'],
    maxWorkers: '100%',
    // One world for all files, which stays warm: each test puts back what it changes.
    isolate: false,
    // A shared machine may stand still for seconds: a test that hangs is found all the same.
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
}))

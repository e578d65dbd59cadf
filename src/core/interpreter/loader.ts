import wasmUrl from 'quickjs-wasi/quickjs.wasm?url'
import type { Protocol } from '#core/engine/protocol.ts'
import { toXmlSafeText } from '#core/engine/primitives/xml-safe-text.ts'
import { createProgramProtocol } from './program-protocol.ts'
import { platformGlobals } from './platform-globals.ts'
import { createInterpreter, CompiledProgram, type Interpreter } from './compiled-program.ts'

/** The QuickJS interpreter, loaded on first use. Some builds inline it (`scripts/build/plugins/inline-quickjs.js`). */
let interpreter: Promise<Interpreter> | undefined

const GZIP_MAGIC = 0x1f

const decompress = async (bytes: Uint8Array) => (await import('./gunzip.ts')).gunzip(bytes)

async function download(): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const response = await platformGlobals.fetch(wasmUrl)
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : undefined
}

async function load(): Promise<Interpreter> {
  try {
    const bytes = await download().catch(() => undefined)
    if (!bytes) throw new Error('The interpreter could not be downloaded.')
    return await createInterpreter(bytes[0] === GZIP_MAGIC ? await decompress(bytes) : bytes)
  } catch (error) {
    // Allow a retry once the network is back.
    interpreter = undefined
    throw error
  }
}

/** An LRU cache of compiled programs. Bounded because the editor compiles after every pause in typing. */
const cache = new Map<string, Protocol>()
const CACHE_SIZE = 16

/** Compiles a program. Equal text returns the same protocol, which caches rely on. Throws `ProgramLoadError`. */
export async function loadProgram(source: string): Promise<Protocol> {
  const loaded = await (interpreter ??= load())
  // Normalize the text as the scenario parser does.
  const text = toXmlSafeText(source)
  const protocol = cache.get(text) ?? createProgramProtocol(new CompiledProgram(loaded, text))
  cache.delete(text)
  cache.set(text, protocol)
  for (const oldest of [...cache.keys()].slice(0, -CACHE_SIZE)) cache.delete(oldest)
  return protocol
}

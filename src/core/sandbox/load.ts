import wasmUrl from 'quickjs-wasi/quickjs.wasm?url'
import type { Protocol } from '../engine/protocol.ts'
import { toXmlSafeText } from '../engine/xml-safe-text.ts'
import { protocolFrom } from './to-protocol.ts'
import { platform } from './platform.ts'
import { interpreterOf, Sandbox, type Interpreter } from './sandbox.ts'

/** Comes once, and only for those who meet a program. In Node and in the single file its address holds its bytes: `scripts/config/inline-quickjs.js`. */
let interpreter: Promise<Interpreter> | undefined

/** The first byte of what is packed. */
const GZIP = 0x1f

const gunzipped = async (bytes: Uint8Array) => (await import('./gunzip.ts')).gunzip(bytes)

async function load(): Promise<Interpreter> {
  try {
    const response = await platform.fetch(wasmUrl)
    if (!response.ok) throw new Error('The interpreter for programs could not be loaded.')
    const bytes = new Uint8Array(await response.arrayBuffer())
    return await interpreterOf(bytes[0] === GZIP ? await gunzipped(bytes) : bytes)
  } catch (error) {
    // The network may be back the next time.
    interpreter = undefined
    throw error
  }
}

/** The latest, in the order of their last use: whoever types makes a new one with each pause. */
const known = new Map<string, Protocol>()
const KNOWN = 16

/** One text is one protocol, as steppers and verdicts are kept by it. Throws a `ProgramError`. */
export async function openProgram(typed: string): Promise<Protocol> {
  const loaded = await (interpreter ??= load())
  // As a scenario holds it once it has been read.
  const text = toXmlSafeText(typed)
  const protocol = known.get(text) ?? protocolFrom(new Sandbox(loaded, text))
  known.delete(text)
  known.set(text, protocol)
  for (const oldest of [...known.keys()].slice(0, -KNOWN)) known.delete(oldest)
  return protocol
}

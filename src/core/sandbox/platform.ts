/** What browsers, workers and Node all have, and the types of the pure folders leave out: no more of it than the interpreter needs. */
interface Platform {
  readonly WebAssembly: {
    instantiate(bytes: Uint8Array, imports: object): Promise<{ readonly instance: { readonly exports: unknown } }>
  }
  readonly TextEncoder: new () => {
    encode(text: string): Uint8Array
    encodeInto(text: string, into: Uint8Array): { readonly written: number }
  }
  readonly TextDecoder: new () => { decode(bytes: Uint8Array): string }
  fetch(url: string): Promise<{ readonly ok: boolean; arrayBuffer(): Promise<ArrayBuffer> }>
}

export const platform = globalThis as unknown as Platform

/** The globals that QuickJS needs. Every runtime has them, but the types of pure code omit them. */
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

export const platformGlobals = globalThis as unknown as Platform

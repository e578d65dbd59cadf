/** Types for two Vite asset imports, because `src/core` does not include Vite's client types. */
declare module '*/world.js?raw' {
  const text: string
  export default text
}
declare module 'quickjs-wasi/quickjs.wasm?url' {
  const url: string
  export default url
}

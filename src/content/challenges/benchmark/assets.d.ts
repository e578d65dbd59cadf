/** The type of the programs that `programs.ts` imports as text. */
declare module '*.js?raw' {
  const text: string
  export default text
}

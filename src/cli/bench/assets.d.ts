/** Types the bundler's `?raw` import of a solution's source text. */
declare module '*/solution.js?raw' {
  const text: string
  export default text
}

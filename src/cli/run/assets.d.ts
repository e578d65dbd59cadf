declare module '*/process-tree.js?raw' {
  const text: string
  export default text
}

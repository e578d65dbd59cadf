declare module '*/node-colors.css?raw' {
  const text: string
  export default text
}

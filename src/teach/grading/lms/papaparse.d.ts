/** The part of Papa Parse that the grader uses. Its published types would add Node's globals to the pure core. */
declare module 'papaparse' {
  const Papa: {
    parse(
      text: string,
      options: { delimiter: string; newline: string; preview?: number },
    ): { data: string[][]; errors: { type: string; row?: number }[] }
    unparse(records: readonly (readonly string[])[], options: { delimiter: string; newline: string }): string
  }
  export default Papa
}

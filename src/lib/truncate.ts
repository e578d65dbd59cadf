/** Keeps the first `maxLength` characters, and appends an ellipsis if the text was longer. */
export const truncate = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength)}…` : text

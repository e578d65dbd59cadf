/** Puts non-breaking spaces around `=`, `+` and `>`, so that an expression such as `R = 1` does not wrap. */
export const withNbspAroundOperators = (text: string): string => text.replaceAll(/ ([=+>]) /g, '\u00A0$1\u00A0')

const SHOWN_AS = '; shown as '

const toWords = (text: string): string => ` ${text.replaceAll(/[,:;]? /g, ' ')} `

/**
 * Adds a control's visible texts to its accessible name, unless the name has them in that order. A user of voice
 * control says what is on screen (WCAG 2.5.3). Replaces the texts of an earlier call.
 */
export function withShownText(name: string, texts: readonly (string | false | undefined)[]): string {
  const [base = ''] = name.split(SHOWN_AS)
  const shown = texts.filter(Boolean).join(' ')
  return shown === '' || toWords(base).includes(toWords(shown)) ? base : base + SHOWN_AS + shown
}

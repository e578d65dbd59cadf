export const SETTING_KINDS = ['number', 'range', 'flag', 'choice', 'text']

/** Other libraries call a flag `boolean`, so the error says what a flag is. */
export const KNOWN_SETTING_KINDS = "'number', 'range', 'flag' (true or false), 'choice' or 'text'"

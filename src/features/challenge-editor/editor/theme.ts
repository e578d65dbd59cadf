import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

const colours = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--client)' },
  { tag: [tags.string, tags.special(tags.string)], color: 'var(--committed)' },
  { tag: tags.comment, color: 'var(--muted)' },
  { tag: tags.function(tags.variableName), fontWeight: '700' },
])

const underlined = (colour: string) => ({
  backgroundImage: 'none',
  textDecoration: `underline wavy var(${colour})`,
  textDecorationSkipInk: 'none',
  textUnderlineOffset: '4px',
})

const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)' },
  '&.cm-focused': { outline: '2px solid var(--ink)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'var(--font-code)', lineHeight: '1.55', margin: '2px' },
  '.cm-content': { caretColor: 'var(--ink)', padding: '8px 0' },
  // Hanging indent, so that a wrapped line does not look like a new one.
  '.cm-line': { paddingInlineStart: 'calc(6px + 3ch)', textIndent: '-3ch' },
  '.cm-gutters': { background: 'var(--bg)', color: 'var(--muted)', border: 'none' },
  '.cm-times': { minWidth: '2.25rem', cursor: 'pointer' },
  '.cm-times span': {
    display: 'block',
    margin: '0 2px',
    padding: '0 4px',
    borderRadius: '999px',
    background: 'var(--panel)',
    color: 'var(--ink)',
    fontSize: 'var(--text-13)',
    textAlign: 'center',
  },
  '.cm-lit': { background: 'var(--leader-soft)', boxShadow: 'inset 3px 0 var(--leader)' },
  '.cm-lintRange-error': underlined('--lost'),
  '.cm-lintRange-warning': underlined('--candidate'),
  '.cm-tooltip': { background: 'var(--bg)', border: '1px solid var(--border)', maxWidth: '28rem' },
})

export const codeEditorTheme = [syntaxHighlighting(colours), theme]

import { fillTemplate } from './format-text.ts'

/**
 * Localization. Each folder defines its UI strings as templates with named placeholders, such as `{node}`. Templates
 * are looked up at display time, so that a locale can replace them.
 */

/** A string with placeholders in braces, or singular and plural forms that are selected by `count`. */
export type I18nTemplate = string | PluralForms
type PluralForms = { readonly one: string; readonly other: string }
export type I18nTemplatesByKey = Readonly<Record<string, I18nTemplate>>

type Placeholders<Text extends string> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Placeholders<Rest>
  : never
type TemplatePlaceholders<T extends I18nTemplate> = T extends string
  ? Placeholders<T>
  : T extends PluralForms
    ? 'count' | Placeholders<T['one']> | Placeholders<T['other']>
    : never
type Value = string | number

/** A function that formats one template. It requires a value for every placeholder. */
type Formatter<T extends I18nTemplate> = [TemplatePlaceholders<T>] extends [never]
  ? () => string
  : (values: Readonly<Record<TemplatePlaceholders<T>, Value>>) => string

export type StringTable<T extends I18nTemplatesByKey> = { readonly [Key in keyof T]: Formatter<T[Key]> }

/** Creates a formatting function for each template. `namespace` is the folder's name and must be unique. */
export function defineStrings<const T extends I18nTemplatesByKey>(_namespace: string, templates: T): StringTable<T> {
  const createFormatter =
    (source: I18nTemplate) =>
    (values: Readonly<Record<string, Value>> = {}): string => {
      const template = source
      if (typeof template === 'string') return fillTemplate(template, values)
      return fillTemplate(template[Number(values['count']) === 1 ? 'one' : 'other'], values)
    }
  const entries = Object.entries(templates).map(([key, source]) => [key, createFormatter(source)])
  return Object.fromEntries(entries) as StringTable<T>
}

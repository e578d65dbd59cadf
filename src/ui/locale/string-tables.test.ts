import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { englishLocale, setLocale, type I18nTemplate } from '../../lib/i18n.ts'

type StringTable = Readonly<Record<string, (values: object) => string>>

interface Entry {
  readonly namespace: string
  readonly key: string
  readonly template: I18nTemplate
}

/** Lists a string table's templates by formatting each string with a locale that records its lookups. */
function getEntries(table: StringTable): readonly Entry[] {
  const entries: Entry[] = []
  setLocale({
    ...englishLocale,
    template: (namespace, key, template) => {
      entries.push({ namespace, key, template })
      return template
    },
  })
  for (const format of Object.values(table)) format({})
  setLocale(englishLocale)
  return entries
}

const src = join(import.meta.dirname, '../..')
const files = readdirSync(src, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
  .filter((file) => readFileSync(join(src, file), 'utf8').includes('export const strings = defineStrings('))
const tables: readonly (readonly Entry[])[] = await Promise.all(
  files.map(async (file) => {
    const { strings } = (await import(pathToFileURL(join(src, file)).href)) as { strings: StringTable }
    return getEntries(strings)
  }),
)
const entries = tables.flat()

const getPluralForms = (template: I18nTemplate) =>
  typeof template === 'string' ? [template] : [template.one, template.other]

/** Ignores `{count}`, which the singular form may omit. */
const placeholdersIn = (text: string) =>
  [...new Set(text.match(/\{\w+\}/g))]
    .filter((placeholder) => placeholder !== '{count}')
    .toSorted()
    .join(' ')

const keysWhere = (isWrong: (forms: readonly string[]) => boolean) =>
  entries.filter(({ template }) => isWrong(getPluralForms(template))).map(({ namespace, key }) => `${namespace}.${key}`)

test('finds the string tables of different folders', () => {
  expect(entries.map(({ namespace, key }) => `${namespace}.${key}`)).toEqual(
    expect.arrayContaining(['page.title', 'transport.play', 'narrate.starts']),
  )
})

test('no two string tables share a name', () => {
  const names = tables.map(([first]) => first?.namespace)
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([])
})

test('singular and plural forms use the same placeholders', () => {
  expect(keysWhere((forms) => new Set(forms.map(placeholdersIn)).size > 1)).toEqual([])
})

test('no template has leading or trailing whitespace for concatenation', () => {
  expect(keysWhere((forms) => forms.some((form) => form !== form.trim()))).toEqual([])
})

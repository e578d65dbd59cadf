const files = import.meta.glob<readonly string[]>('../../../content/essays/[0-9]*.md', {
  query: '?headings',
  import: 'headings',
  eager: true,
})

export const getChapterHeadings = ({ name }: { name: string }): readonly string[] =>
  files[`../../../content/essays/${name}.md`] ?? []

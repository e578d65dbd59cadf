const files = import.meta.glob<readonly string[]>(['../../../content/essays/*.md', '!**/README.md'], {
  query: '?headings',
  import: 'headings',
  eager: true,
})

export const getChapterHeadings = ({ id }: { id: string }): readonly string[] =>
  files[`../../../content/essays/${id}.md`] ?? []

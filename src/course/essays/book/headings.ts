const files = import.meta.glob<readonly string[]>(['../../chapters/*.md', '!**/README.md'], {
  query: '?headings',
  import: 'headings',
  eager: true,
})

export const getChapterHeadings = ({ id }: { id: string }): readonly string[] => files[`../../chapters/${id}.md`] ?? []

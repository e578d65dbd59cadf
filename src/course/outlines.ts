/** The little that the course's path needs to know of a scenario or challenge, so that it loads neither. */
export interface Outline {
  readonly id: string
  readonly title: string
  readonly minutes: number
}

// Directly inside `Object.values`, the build leaves out the files' paths.
export const scenarioOutlines: readonly Outline[] = Object.values(
  import.meta.glob<Outline>('../protocols/*/teaching/scenarios/*.ts', {
    eager: true,
    query: '?outline',
    import: 'outline',
  }),
)

const challenges = import.meta.glob<Outline>('../challenges/levels/*/challenge.ts', {
  eager: true,
  query: '?outline',
  import: 'outline',
})

export const challengeOutlines: readonly (Outline & { readonly path: string })[] = Object.entries(challenges).map(
  ([file, outline]) =>
    Object.assign({ path: file.replace(/^.*\/\d+-([^/]+)\/challenge\.ts$/, '/challenges/$1/') }, outline),
)

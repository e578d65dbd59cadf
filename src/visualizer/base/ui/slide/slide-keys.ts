/** The keys that go to the previous or next part on a title or text slide, as in slide software. */
export const textSlideKeyDirections: Readonly<Record<string, 1 | -1>> = {
  PageUp: -1,
  ArrowLeft: -1,
  PageDown: 1,
  ArrowRight: 1,
  ' ': 1,
}

/** The keys that go to the previous or next slide while presenting. Clickers differ in which pair they send. */
export const clickerKeyDirections: Readonly<Record<string, 1 | -1>> = {
  PageUp: -1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageDown: 1,
  ArrowRight: 1,
  ArrowDown: 1,
}

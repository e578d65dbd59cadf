/** The color variables of `theme.css` that the diagram uses, with their values in the light theme. */
export const lightPalette = {
  ink: '#14181f',
  muted: '#5a6472',
  border: '#8a93a0',
  line: '#e3e6eb',
  bg: '#ffffff',
  leader: '#4c68eb',
  follower: '#757575',
  candidate: '#aa611d',
  'candidate-soft': '#ffdf8a',
  crashed: '#c3c8d0',
  client: '#5e3982',
  lost: '#852010',
  committed: '#134e48',
  'committed-soft': '#e4f1ef',
  panel: '#f7f8fa',
  'leader-soft': '#edf0fd',
  'side-a': '#f4f1ea',
  'side-b': '#eef3f7',
}

export type DiagramPalette = Readonly<typeof lightPalette>

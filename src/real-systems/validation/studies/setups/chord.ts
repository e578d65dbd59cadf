export const chordPaper = {
  title: 'Chord: A Scalable Peer-to-peer Lookup Service for Internet Applications',
  author: 'Ion Stoica, Robert Morris, David Karger, M. Frans Kaashoek and Hari Balakrishnan',
  year: 2001,
  url: 'https://pdos.csail.mit.edu/papers/chord:sigcomm01/chord_sigcomm.pdf',
}

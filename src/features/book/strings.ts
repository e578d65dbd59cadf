import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('essay', {
  faultline: 'Faultline',
  title: '{title} · Faultline',
  book: 'The book',
  openLab: 'Open the lab',
  chapterAndMinutes: 'Chapter {number} · {minutes}',
  minutes: { one: '{count} minute', other: '{count} minutes' },
  minutesShort: '{count} min',
  fromFile: 'From a file · {minutes}',
  bookTitle: 'Twelve essays that run',
  bookQuestion:
    'How do many computers keep one promise, when any of them may fail? Each figure is a running cluster, and you may break it.',
  chapters: 'Chapters',

  nextSteps: 'Where to go on',
  inTheLab: 'In the lab',
  chapter: 'Chapter {number}',

  controlsHint: 'Shaded words act on the figures, and numbers between ‹ › can be dragged.',
  outcomePrefix: 'In the end:',
  stage: 'The figure’s cluster',
  play: 'Play',
  pause: 'Pause',
  undo: 'Take it back',
  openInLab: 'Open in the lab',
  figureFailed: 'This figure cannot go on. Load the page again to see it run.',
  numberAfter: '{words} …',

  forTeachers: 'Put this chapter into your own page, or write one',
  embedScope: 'What to embed',
  wholeChapter: 'The whole chapter',
  oneFigure: 'Figure {number}: {about}',
  embedCode: 'The code for your page',
  localUrlWarning: 'It will show only for those who can open this address.',
  customChapterHint:
    'A chapter is one Markdown file. One of your own opens as an essay, too, and stays in your browser.',
  chapterSource: 'This chapter’s file',
  formatReference: 'What a file may say',
  chooseFile: 'Drop a chapter on this page, or choose its file:',

  checkingFigures: 'Simulating the figures',
  cancelled: 'You cancelled opening this file. Reload the page to try again.',
  openFailed: 'This essay does not open yet',
  tooLarge: 'The file is larger than any chapter may be.',
  storageBlocked:
    'This browser lets the page keep nothing, and so it cannot open “{file}”. Allow it to store data, and try again.',
  dropTitle: 'Drop a chapter here',
  dropHint: 'A Markdown file opens as an essay. It stays in your browser.',
  unknownChapter: 'There is no chapter “{asked}”. These are all that there are.',
})

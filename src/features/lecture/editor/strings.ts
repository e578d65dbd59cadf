import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('lecturePage', {
  page: 'Lecture',
  close: 'Back to the run',
  start: 'Start',
  share: 'Share',

  // The lecture.
  title: 'Title',
  titleHint: 'Give it a title',
  size: '{scenarios} · {minutes}',
  parts: 'What comes, in order',
  empty: 'Choose the first picture',
  emptyHint: 'Press + on a picture, or drag it here. What you add stands here in the order in which you give it.',
  deleteLecture: 'Delete this lecture',
  lectureRemoved: 'The lecture is deleted.',
  keepThis: 'Keep this lecture',
  keptHere: 'It is kept in this browser as you make it.',

  // A part.
  drag: 'Move {title}',
  earlier: 'Earlier: {title}',
  later: 'Later: {title}',
  remove: 'Take {title} out',
  added: '“{title}” is number {number}.',
  removed: '“{title}” is out.',
  full: 'A lecture has {most} parts at most.',
  minutes: 'Minutes for {title}',
  min: 'min',
  change: 'Change',
  changeQuestion: 'Change the question: {question}',
  changePart: 'Stops, note, exercise',
  changePartOf: 'Stops, note, exercise of {title}',
  done: 'Done',
  loading: 'Opening …',
  votesSaved: 'A hall’s votes are saved: {days}.',
  forgetVotes: 'Forget them',
  votesForgotten: 'The votes are forgotten.',
  brokenHint:
    'Its run was made by another version of Faultline, or is damaged. Take it out, or keep the lecture for later.',
  note: 'Note on this part',
  noteHint: 'The audience never sees it.',
  stops: 'Where it stops',
  from: 'From stop',
  to: 'to stop',
  onStage: 'Change it on the stage',

  // On the stage.
  isOnStage: 'You are changing “{title}” for your lecture.',
  takeBack: 'Keep it and go back to the lecture',
  leaveIt: 'Leave the lecture as it was',

  // What can be added.
  pictures: 'Choose what you show',
  rungs: 'Exercises of the workshop',
  howRungs:
    'Everybody writes a program for it, and hands in a link or a file. To judge them, open the part and choose “Programs and files”.',
  yours: 'Yours',
  openNow: 'Open now',
  saved: 'Saved work',
  add: 'Add {title}',
  isIn: 'number {number} in the lecture',

  // Taking it along.
  forAudience: 'For the audience',
  forAudienceHint:
    'Without your notes, and without the right answers to questions that you wrote or changed. The library’s own tell theirs, once they are answered.',
  asCode: 'As a QR code',
  asCodeHint: 'For the audience, over the whole screen.',
  showCode: 'Show it',
  forColleague: 'For a colleague',
  forColleagueHint: 'All of it, your notes and answers too.',
  asFile: 'As a file',
  asFileHint: 'All of it. Open it anywhere: drop it onto the page.',
  saveFile: 'Save as file',
  copyAudience: 'Copy link',
  copyColleague: 'Copy whole link',
  copied: 'The link is copied.',
  notCopied: 'The browser does not let the page copy. Save the lecture as a file instead.',
})

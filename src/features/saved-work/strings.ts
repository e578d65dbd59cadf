import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('saved', {
  title: 'Saved work',

  currentWork: 'What is open now',
  notNamed: 'It has no name yet. This tab keeps it for now; once it is saved under a name, nothing replaces it.',
  untouched: 'Nothing was done in it yet.',
  isNamed: 'Saved as “{name}”, {ago}.',
  isChanged: 'Changed since it was saved as “{name}”, {ago}.',
  nameLabel: 'Name',
  save: 'Save',
  saveAsFile: 'Save as a file',

  named: 'Saved under a name',
  nothingNamed: 'Nothing yet.',
  autosaves: 'Left without a name',
  autosavesHint:
    'What a tab had open when it was closed, or when something else took its place. The latest {most} stay here.',
  runs: { one: '{count} run', other: '{count} runs' },
  summary: '{runs} · {ago}',
  open: 'Open',
  openWork: 'Open “{name}”',
  rename: 'Rename',
  renameWork: 'Rename “{name}”',
  renameLabel: 'Name of “{name}”',
  file: 'Save as a file',
  saveWorkAsFile: 'Save “{name}” as a file',
  remove: 'Delete',
  removeWork: 'Delete “{name}”',
  unreadable: {
    one: '{count} more is kept here, which this program cannot read: it is damaged, or a newer Faultline has kept it.',
    other:
      '{count} more are kept here, which this program cannot read: they are damaged, or a newer Faultline has kept them.',
  },
  removeUnreadable: {
    one: 'Delete {count} that cannot be read',
    other: 'Delete {count} that cannot be read',
  },
  unreadableRemoved: {
    one: '{count} that could not be read is deleted.',
    other: '{count} that could not be read are deleted.',
  },
  fromFile: 'From a file',
  fromFileHint: 'Saved work, a scenario or a lecture. Or drop the file anywhere on the page.',
  chooseFile: 'Open a file …',
  workFile: 'Saved work or scenario file',
  storageHint:
    'All this is in this browser, on this device: nothing is sent anywhere. Clearing the browser’s data deletes it; a file stays.',

  justNow: 'just now',
  minutesAgo: { one: '{count} minute ago', other: '{count} minutes ago' },
  hoursAgo: { one: '{count} hour ago', other: '{count} hours ago' },
  daysAgo: { one: '{count} day ago', other: '{count} days ago' },

  isSaved: 'Saved as “{name}”.',
  savedAsCopy: 'Another tab has saved “{was}” meanwhile. This is saved as “{name}”: both are kept.',
  isRemoved: '“{name}” is deleted.',
  restorePrompt: '“{scenario}”, as you left it {ago}.',
  restore: 'Go on with it',
  autosaved: '“{scenario}” is kept as you left it.',
  goBack: 'Go back to it',
  seeAll: 'See all',

  storageFull:
    'This browser has no room left, so your work is not kept when the page closes. Save it as a file, or delete what is saved and no longer needed.',
  storageDenied:
    'This browser does not let the page keep anything (a private window, or its settings), so your work is gone when the page closes. Save it as a file, or copy its link.',
  storageNotLoaded:
    'The part of the page that keeps your work did not load, so your work is gone when the page closes. It is tried again with each thing that you do.',
  newerDatabase:
    'A newer Faultline has kept work in this browser, which this one cannot read or add to. Reload the page to get the newer one; until then, save your work as a file.',
  newerFile:
    '“{file}” was saved by a newer Faultline (format {found}); this one reads up to {newest}. Reload the page, or update the program, and open it again.',
  notJson: '“{file}” is damaged: it is no longer JSON. Save it again where it comes from, or take another copy.',
  invalidFile:
    '“{file}” cannot be opened. At {place} it has {found}; expected {expected}. Correct it there, or take another copy.',
  rootPath: 'its beginning',
  invalidLink: '“{file}” cannot be opened. At {place} it has a link that does not work: {problem}',
})

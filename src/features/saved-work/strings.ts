import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('saved', {
  title: 'Saved work',

  currentWork: 'Current work',
  notNamed: 'Your work has only been autosaved temporarily. To keep it, save it with a name.',
  untouched: 'No changes yet.',
  isNamed: 'Saved as “{name}” {ago}.',
  isChanged: 'Changed since it was saved as “{name}” {ago}.',
  nameLabel: 'Name',
  save: 'Save',
  saveAsFile: 'Save as file',

  named: 'Named saves',
  nothingNamed: 'Nothing saved yet.',
  autosaves: 'Autosaves',
  autosavesHint:
    'Your work is autosaved when you close a tab or open something else. The {max} most recent autosaves are kept.',
  runs: { one: '{count} run', other: '{count} runs' },
  summary: '{runs} · {ago}',
  open: 'Open',
  openWork: 'Open “{name}”',
  rename: 'Rename',
  renameWork: 'Rename “{name}”',
  renameLabel: 'Name of “{name}”',
  file: 'Save as file',
  saveWorkAsFile: 'Save “{name}” as a file',
  remove: 'Delete',
  removeWork: 'Delete “{name}”',
  unreadable: {
    one: '{count} more saved item cannot be read. It is corrupted or was saved by a newer version of Faultline.',
    other: '{count} more saved items cannot be read. They are corrupted or were saved by a newer version of Faultline.',
  },
  removeUnreadable: {
    one: 'Delete unreadable items ({count})',
    other: 'Delete unreadable items ({count})',
  },
  unreadableRemoved: {
    one: 'Deleted {count} unreadable item.',
    other: 'Deleted {count} unreadable items.',
  },
  fromFile: 'Open from a file',
  fromFileHint: 'Open saved work, a scenario or a lecture. You can also drop the file anywhere on the page.',
  chooseFile: 'Open a file…',
  workFile: 'Saved work or scenario file',
  storageHint:
    'Your work is stored only in this browser, and nothing is uploaded. Clearing your browser data deletes it, so save important work as a file.',

  justNow: 'just now',
  minutesAgo: { one: '{count} minute ago', other: '{count} minutes ago' },
  hoursAgo: { one: '{count} hour ago', other: '{count} hours ago' },
  daysAgo: { one: '{count} day ago', other: '{count} days ago' },

  isSaved: 'Saved as “{name}”.',
  savedAsCopy: 'Another tab saved “{was}” in the meantime, so this version was saved as “{name}”. Both are kept.',
  isRemoved: 'Deleted “{name}”.',
  restorePrompt: 'You were working on “{scenario}” {ago}.',
  restore: 'Continue',
  autosaved: 'Your work on “{scenario}” was autosaved.',
  goBack: 'Reopen',
  seeAll: 'See all',

  storageFull:
    'Browser storage is full, so your work will be lost when you close the page. Save it as a file, or delete saved work that you no longer need.',
  storageDenied:
    'Browser storage is blocked by private browsing or your settings, so your work will be lost when you close the page. Save it as a file, or copy its link.',
  storageNotLoaded:
    'Autosave failed to load, so your work will be lost if you close the page. Faultline will try again after each change you make.',
  newerDatabase:
    'This browser contains work saved by a newer version of Faultline, so this version cannot open or save work in the browser. Reload the page to update. Until then, save your work as a file.',
  newerFile:
    '“{file}” was saved by a newer version of Faultline (format {found}). This version reads formats up to {newest}. Reload the page or update Faultline, then open the file again.',
  notJson: '“{file}” is not valid JSON and may be corrupted. Export it again, or use another copy.',
  tooLarge: '“{file}” cannot be opened because it is larger than {limitMiB} MiB. Use a shorter run.',
  cannotOpen: '“{file}” cannot be opened. {problem}',
  invalidFile:
    '“{file}” cannot be opened because of an invalid value at {place}. Expected {expected}, but found {found}. Fix the file, or use another copy.',
  rootPath: 'the top level',
  invalidLink: '“{file}” cannot be opened because the link at {place} is invalid. {problem}',
})

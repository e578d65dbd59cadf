import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('share', {
  share: 'Share',
  fromLink: 'User-created content from a shared link, not part of Faultline',
  programFromLink: 'Third-party program from a shared link, not part of Faultline',
  customChallenge: 'Third-party challenge, not part of Faultline',
  wholeLecture: 'Whole lecture, for the audience',
  pausedAt: 'This run, paused at {time}',
  lecture: 'Untitled lecture',
  fileChecksumHint: 'Everyone who opens the file sees the same run and the same checksum:',
  checksumHint: 'Everyone who opens the link sees the same run and the same checksum:',
  checksum: 'Run checksum',
  link: 'Link',
  sandboxOf: '{algorithm} sandbox',
  length: { one: '{count} character', other: '{count} characters' },
  tooLong: '{count} characters. Consider sharing a file instead.',

  // Warnings for links that others cannot open
  machine: 'Links from this page only work on this computer.',
  network: 'Links from this page only work on your local network.',
  frame: 'This page is embedded in another page. Before you send a link, check that it opens in a new tab.',
  nowhere:
    'This page was opened from a local file, so the links it creates are not web addresses. To open one, paste it into Faultline.',
  savePageHint:
    'Send a file instead. The file includes Faultline along with the shared content, and it opens on any computer, even offline.',
  savePage: 'Save as standalone page',
  pageNotSaved: 'The page cannot be saved because the server is not responding. Try again later.',
  hostedCopy:
    'To make links point to a hosted copy of Faultline, start this copy with that address: FAULTLINE_URL=https://… npm start',

  copy: 'Copy link',
  copied: 'Link copied.',
  notCopied: 'The browser blocked access to the clipboard. Select the link and copy it manually.',
  showQrCode: 'Show QR code',
  saveRecording: 'Download the recording',
  saveRun: 'Download this run for the command-line tool',
  allRuns: 'All runs',
  allRunsHint:
    'The link and the file contain only the current run. To keep all runs and their names, save your work in this browser or as a file.',
  openSaved: 'Saved work…',
  openLink: 'Open a link',
  linkToOpen: 'Link to open',
  linkExample: 'https://…#A…',
  open: 'Open',

  sameRun: 'This run matches the shared run (checksum {checksum}).',
  versionMismatch:
    'This link was created with version {shared} of {protocol}, but this page has version {present}. The run may differ from the one that was shared.',
  checksumMismatch: 'This run differs from the one that was shared. Its checksum is {present} instead of {shared}.',
  deletedServers: 'This scenario refers to deleted servers: {servers}. Messages to them are not sent.',
  confirmReplace: 'Opening “{scenario}” will replace your current work, which this browser cannot autosave.',
  openAnyway: 'Open anyway',
  keepCurrent: 'Keep my work',
  saveCurrent: 'Save my work…',
  pasteLink: 'Paste a link',
  chooseScenario: 'Choose a scenario',

  historyOfRun: 'Export the full history of this run',
  save: 'Save',
  saveFormat: 'Save {format}',
  json: 'JSON',
  jsonPurpose: 'for the linearizability checker, in the browser or on the command line',
  edn: 'EDN',
  ednPurpose: 'for Jepsen’s checkers, Knossos and Elle',
  shiViz: 'ShiViz log',
  shiVizPurpose: 'all node events with vector clocks, for ShiViz',
})

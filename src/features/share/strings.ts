import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('share', {
  share: 'Share',
  fromLink: 'From a link, not by Faultline',
  programFromLink: 'A stranger’s program, from a link, not by Faultline',
  wholeLecture: 'The whole lecture, for the audience',
  pausedAt: 'This run, paused at {time}',
  lecture: 'A lecture',
  checksumHint: 'Everyone who opens it sees the same run and the same four characters:',
  checksum: 'Run checksum',
  link: 'Link',
  length: { one: '{count} character', other: '{count} characters' },
  tooLong: '{count} characters: a file travels better',

  // Warnings for links that others cannot open
  machine: 'Links from this page open on this machine only.',
  network: 'Links from this page open in your own network only.',
  frame: 'This page is shown inside another one. Before you send a link, try whether it opens in a new tab.',
  nowhere: 'This page was opened from a file, so its links have no address. To open one, paste it into Faultline.',
  savePageHint:
    'Send others a file instead: the whole page, and in it what you share. It opens on any computer, without a network.',
  savePage: 'Save as a page to send',
  pageNotSaved: 'The page cannot be saved now: its server does not answer.',
  hostedCopy:
    'If a copy is on the web, start this one with its address, and links lead there: FAULTLINE_URL=https://… npm start',

  copy: 'Copy link',
  copied: 'The link is copied',
  notCopied: 'The browser does not let the page copy: select the link and copy it yourself',
  showQrCode: 'Show it as a QR code',
  saveRun: 'Save the run as a file for the command line',
  allRuns: 'All runs',
  allRunsHint:
    'A link and such a file hold the one run that is shown. All of them, with their names, are saved under a name in this browser, or as one file.',
  openSaved: 'Saved work …',
  openLink: 'Open a link',
  linkToOpen: 'A link to open',
  linkExample: 'https://…#A…',
  open: 'Open',

  sameRun: 'This is the run that was shared: {checksum}.',
  versionMismatch:
    'This link was made with version {shared} of {protocol}; here it is version {present}, so the run may differ from the one that was shared.',
  checksumMismatch:
    'This run is not the one that was shared: its four characters were {shared}, here they are {present}.',
  deletedServers: 'This scenario refers to deleted servers: {servers}. Messages to them are not sent.',
  confirmReplace: '“{scenario}” would take the place of what you did here, and this browser cannot keep that.',
  openAnyway: 'Open it',
  keepCurrent: 'Keep mine',
  saveCurrent: 'Save mine …',
  pasteLink: 'Paste a link',
  chooseScenario: 'Choose a scenario',

  historyOfRun: 'The history of this run, to its end',
  save: 'Save',
  saveFormat: 'Save {format}',
  json: 'JSON',
  jsonPurpose: 'to drop onto this page, or to check on the command line',
  edn: 'EDN',
  ednPurpose: 'for Knossos and Elle, Jepsen’s own checkers',
  shiViz: 'ShiViz log',
  shiVizPurpose: 'all that its nodes did, with vector clocks, for ShiViz',
})

import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('share', {
  length: { one: '{count} character', other: '{count} characters' },
  tooLong: '{count} characters. Consider sharing a file instead.',

  // Warnings for links that others cannot open
  machine: 'Links from this page only work on this computer.',
  network: 'Links from this page only work on your local network.',
  frame: 'This page is embedded in another page. Before you send a link, check that it opens in a new tab.',
  nowhere:
    'This page was opened from a local file, so the links it creates are not web addresses. To open one, paste it into Faultline.',

  copy: 'Copy link',
  copied: 'Link copied.',
  notCopied: 'The browser blocked access to the clipboard. Select the link and copy it manually.',

  json: 'JSON',
  jsonPurpose: 'for the linearizability checker, in the browser or on the command line',
  edn: 'EDN',
  ednPurpose: 'for Jepsen’s checkers, Knossos and Elle',
  shiViz: 'ShiViz log',
  shiVizPurpose: 'all node events with vector clocks, for ShiViz',
})

import { writeDurabilityLabels } from '../../../lib/write-status.ts'
import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('replicated', {
  term: 'term {term}',
  down: 'down',
  paused: 'paused',
  earlier: '{count} earlier',
  more: '{count} more',
  differs: 'differs',
  emptyCell: 'Nothing here',
  missingCell: 'Nothing here; others have something',
  atRisk: `{title} It was acknowledged, and is ${writeDurabilityLabels.atRisk}.`,
  lost: `{title} It was acknowledged, and is ${writeDurabilityLabels.lost}.`,
  onNode: '{node}: {title}',
})

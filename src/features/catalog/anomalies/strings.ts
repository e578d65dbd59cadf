import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('anomalies', {
  dirtyRead: 'Dirty read',
  readSkew: 'Non-repeatable read',
  phantom: 'Phantom (write skew)',
  lostUpdate: 'Lost update',
  writeSkew: 'Write skew',

  readUncommitted: 'Read uncommitted',
  readCommitted: 'Read committed',
  repeatableRead: 'Repeatable read',
  serializable: 'Serializable',
  mySql: 'MySQL',
  postgreSql: 'PostgreSQL',
  bothDatabases: 'MySQL, PostgreSQL',
})

import { expose } from 'comlink'
import { HistoryCheckSession } from './check-session.ts'

expose(new HistoryCheckSession())

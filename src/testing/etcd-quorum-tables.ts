import { readEtcdRaftTestTable } from './third-party-cases.ts'

export interface Row {
  readonly cfg?: string
  readonly cfgj?: string
  readonly idx?: string
  readonly votes?: string
  readonly result: string
}

export const loadRows = (...tables: string[]): Row[] => tables.flatMap((table) => readEtcdRaftTestTable(table).rows)

export const parseList = (list: string | undefined) =>
  list === undefined || list === 'zero' ? [] : list.replace(/[() ]/g, '').split(',')

/** Splits one value per member (in sorted order) into the values of each of the two configurations. */
export function splitByConfig<T>({ cfg, cfgj }: Row, values: readonly T[]): [T[], T[]] {
  const members = [...new Set([...parseList(cfg), ...parseList(cfgj)])].sort()
  const valuesFor = (config: string | undefined) => parseList(config).map((id) => values[members.indexOf(id)] as T)
  return [valuesFor(cfg), valuesFor(cfgj)]
}

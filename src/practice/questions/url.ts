import { getQuestionTypePath } from './catalog.ts'

/** The permanent identifier of a generated question. */
export interface GeneratedQuestionRef {
  readonly type: string
  readonly version: number
  readonly seed: number
}

export const MAX_QUESTION_SEED = 0xff_ff_ff_ff

export const formatQuestionFragment = ({ version, seed }: GeneratedQuestionRef): string => `v${version}/${seed}`

/** Returns a question's page, such as `/practice/lamport/#v1/42`. */
export const getQuestionUrlPath = (address: GeneratedQuestionRef): string =>
  `${getQuestionTypePath(address.type)}#${formatQuestionFragment(address)}`

/** Returns `undefined` if the fragment is malformed or its seed is out of range. The version may not exist. */
export function parseQuestionFragment(type: string, fragment: string): GeneratedQuestionRef | undefined {
  const [, version, seed] = /^v(\d{1,4})\/(\d+)$/.exec(fragment) ?? []
  return Number(seed) <= MAX_QUESTION_SEED ? { type, version: Number(version), seed: Number(seed) } : undefined
}

import { createQueryParamAccessor } from '../../ui/browser/query-param.ts'

/** `?is-it-true` opens the validation page, and `?is-it-true=raft-timeouts` also expands that entry. */
export const { read: readValidationParam, write: writeValidationParam } = createQueryParamAccessor('is-it-true')

interface Draft {
  /** A mutable copy of the context's fields. */
  readonly fields: object
  /** The context that was most recently copied from `fields`. */
  context: unknown
}

/** The minimum number of fields for which a draft is faster than copying the context directly. */
const MIN_FIELDS = 16

/** The cache size: this many nodes can be stepped in turn without evicting each other's drafts. */
const MAX_DRAFTS = 32

/**
 * Constructs a plain object with more in-object slots than `{}`. With `Object.assign`, V8 11 switches `{}` to
 * dictionary mode at 20 properties, which is 25 times slower to copy and slows every read. This object switches at 28.
 */
const PlainObject = function () {} as unknown as new () => object
PlainObject.prototype = Object.prototype

/**
 * Creates patched contexts quickly; purely an optimization. V8 11 copies an object several times faster if it is not
 * itself a copy. So each context has a private mutable draft: a patch is applied to the draft, and a copy of the draft
 * becomes the next context. An unknown context gets a new draft.
 */
export class FastContextPatcher {
  readonly #drafts: Draft[] = []
  #useDrafts: boolean | undefined

  patchContext(context: unknown, patch: object | undefined, extraPatch?: object): object {
    this.#useDrafts ??= Object.keys(context ?? {}).length >= MIN_FIELDS
    if (!this.#useDrafts) return Object.assign(new PlainObject(), context, patch, extraPatch)
    const draft = this.#getDraft(context)
    const next = { ...Object.assign(draft.fields, patch, extraPatch) }
    draft.context = next
    return next
  }

  #getDraft(context: unknown): Draft {
    const drafts = this.#drafts
    for (let i = 0; i < drafts.length; i++) {
      const draft = drafts[i] as Draft
      if (draft.context !== context) continue
      // Move frequently used drafts towards the front.
      const promoted = i >> 1
      drafts[i] = drafts[promoted] as Draft
      drafts[promoted] = draft
      return draft
    }
    const draft: Draft = { fields: Object.assign(new PlainObject(), context), context }
    if (drafts.length === MAX_DRAFTS) drafts.pop()
    drafts.push(draft)
    return draft
  }
}

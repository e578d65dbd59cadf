/**
 * Keeps the page working under the browser's translation.
 *
 * A translator replaces text nodes with its own: `<font>` elements in Chrome, new text nodes in Safari. React still holds
 * the originals, so its updates would be invisible, and removing one would throw. We remember what each replacement
 * changed, and undo it when the page next uses a replaced node. The translator then translates the element again.
 */

/** One change to an element's children, in which text was removed. */
interface Replacement {
  /** The children as the page expects them. Its later changes are applied to this list too. */
  readonly before: Node[]
  readonly inserted: readonly Node[]
  /** Edits of the children's text. A translator first joins adjacent text nodes. */
  readonly edits: readonly MutationRecord[]
}

/** The replacements in each element, oldest first. They may include the page's own, whose nodes it never uses again. */
const replacements = new WeakMap<Node, Replacement[]>()
const removedByPage = new WeakSet<Node>()

/** Watches the text below `root`. Call it before the first render. */
export function supportTranslation(root: Node): void {
  const observer = new MutationObserver((records) => {
    const removals = records.filter(({ removedNodes }) => [...removedNodes].some(isText))
    for (const parent of new Set(removals.map(({ target }) => target)))
      // A code editor reuses the text nodes that it has removed.
      if (parent instanceof Element && !parent.closest('[contenteditable]')) rememberReplacement(parent, records)
  })
  observer.observe(root, { subtree: true, childList: true, characterData: true, characterDataOldValue: true })
}

const isFont = (node: Node): boolean => node.nodeName === 'FONT'
const isText = (node: Node): boolean => node instanceof Text || isFont(node)

function rememberReplacement(parent: Element, records: readonly MutationRecord[]): void {
  const before = getChildrenBefore(parent, records)
  const after: Node[] = [...parent.childNodes]
  const replaced = before.filter((node) => isText(node) && !after.includes(node))
  const inserted = after.filter((node) => !before.includes(node))
  if (!inserted.some(isFont) && replaced.every((node) => removedByPage.has(node))) return

  const edits = records.filter(({ type, target }) => type === 'characterData' && before.includes(target))
  replacements.set(parent, [...(replacements.get(parent) ?? []), { before, inserted, edits }])
  Object.assign(parent, restoringMethods)
  for (const name of ['textContent', 'innerHTML']) Object.defineProperty(parent, name, createForgettingProperty(name))
  for (const node of replaced.filter((one) => one instanceof Text))
    Object.defineProperty(node, 'nodeValue', {
      configurable: true,
      get: () => node.data,
      set(value: string) {
        restore(parent, node)
        node.data = value
      },
    })
}

/** Returns the children that `parent` had before the changes in `records`. */
function getChildrenBefore(parent: Node, records: readonly MutationRecord[]): Node[] {
  let children: Node[] = [...parent.childNodes]
  for (const { target, previousSibling, addedNodes, removedNodes } of records.toReversed()) {
    if (target !== parent) continue
    const added = new Set(addedNodes)
    children = children.filter((node) => !added.has(node))
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes)
  }
  return children
}

const restoringMethods = {
  removeChild(this: Node, child: Node) {
    restore(this, child)
    removedByPage.add(child)
    trackMove(this, child, null)
    return Node.prototype.removeChild.call(this, child)
  },
  insertBefore(this: Node, child: Node, next: Node | null) {
    restore(this, child)
    if (next) restore(this, next)
    trackMove(this, child, next)
    return Node.prototype.insertBefore.call(this, child, next)
  },
  appendChild(this: Node, child: Node) {
    return this.insertBefore(child, null)
  },
  replaceChildren(this: Element, ...children: (Node | string)[]) {
    replacements.delete(this)
    Element.prototype.replaceChildren.apply(this, children)
  },
}

/** Overwrites all children and forgets their replacements, which would otherwise pile up in a live region. */
const createForgettingProperty = (name: string): PropertyDescriptor & ThisType<Element> => ({
  configurable: true,
  get() {
    return Reflect.get(Element.prototype, name, this)
  },
  set(value: string) {
    replacements.delete(this)
    Reflect.set(Element.prototype, name, value, this)
  },
})

/** Puts `child` before `next` in the remembered lists, or leaves it out. `undo` puts unlisted children last. */
function trackMove(parent: Node, child: Node, next: Node | null): void {
  for (const { before } of replacements.get(parent) ?? []) {
    if (before.includes(child)) before.splice(before.indexOf(child), 1)
    if (next && before.includes(next) && !isFont(child)) before.splice(before.indexOf(next), 0, child)
  }
}

/** Undoes replacements, newest first, until `child` is back in `parent`. */
function restore(parent: Node, child: Node): void {
  const pending = replacements.get(parent) ?? []
  while (child.parentNode !== parent && pending.some(({ before }) => before.includes(child)))
    undo(parent, pending.pop() as Replacement)
}

function undo(parent: Node, { before, inserted, edits }: Replacement): void {
  for (const node of inserted) if (node.parentNode === parent) parent.removeChild(node)
  for (const { target, oldValue } of edits.toReversed()) (target as Text).data = oldValue ?? ''
  // A moved element loses the focus, so move only the nodes that are out of place.
  for (const [index, node] of before.entries()) {
    const current = parent.childNodes[index] ?? null
    if (current !== node) Node.prototype.insertBefore.call(parent, node, current)
  }
}

import { create } from 'd3-selection'

type Tag = 'g' | 'path' | 'circle' | 'rect' | 'line' | 'text' | 'polyline'

/** An SVG element that caches its attributes and writes to the DOM only when a value changes. */
export class CachedSvgElement<T extends Tag = Tag> {
  readonly node: SVGElementTagNameMap[T]
  private readonly attributes = new Map<string, string | number>()
  private textNode: Text | undefined
  private pendingParent: Element | undefined

  constructor(tag: T, className: string) {
    this.node = create<SVGElementTagNameMap[T]>(`svg:${tag}`).attr('class', className).node() as SVGElementTagNameMap[T]
  }

  add<U extends Tag>(tag: U, className: string): CachedSvgElement<U> {
    const child = new CachedSvgElement(tag, className)
    this.node.append(child.node)
    return child
  }

  /** Creates a child that is attached to the DOM only when it is first shown. For rarely used elements. */
  addLazy<U extends Tag>(tag: U, className: string): CachedSvgElement<U> {
    const child = new CachedSvgElement(tag, className)
    child.pendingParent = this.node
    return child
  }

  set(name: string, value: string | number): this {
    if (this.attributes.get(name) === value) return this
    this.attributes.set(name, value)
    this.node.setAttribute(name, String(value))
    return this
  }

  setAll(values: Readonly<Record<string, string | number>>): this {
    for (const name in values) this.set(name, values[name] as string | number)
    return this
  }

  setText(text: string): this {
    if (!this.textNode) {
      this.textNode = document.createTextNode(text)
      this.node.append(this.textNode)
    } else if (this.textNode.nodeValue !== text) this.textNode.nodeValue = text
    return this
  }

  /** Sets the visibility. Hidden elements stay in the DOM, to avoid DOM changes during playback. */
  show(isVisible: boolean): this {
    if (this.pendingParent) {
      if (!isVisible) return this
      this.pendingParent.append(this.node)
      this.pendingParent = undefined
    }
    return this.set('visibility', isVisible ? 'inherit' : 'hidden')
  }

  moveTo(x: number, y: number): this {
    return this.set('transform', `translate(${roundToTenth(x)},${roundToTenth(y)})`)
  }
}

export const roundToTenth = (value: number): number => Math.round(value * 10) / 10

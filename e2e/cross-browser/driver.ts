export interface WindowSize {
  readonly width: number
  readonly height: number
}

/** A minimal API to control any browser engine. Methods that take an XPath wait for the element. */
export interface BrowserDriver {
  readonly goto: (url: string) => Promise<void>
  readonly click: (xpath: string) => Promise<void>
  /** Types `characters` into the focused element. */
  readonly type: (characters: string) => Promise<void>
  /** Runs `fn` in the page. The function is serialized, so it cannot use variables from its closure. */
  readonly evaluate: <Args extends readonly unknown[], Result>(
    fn: (...args: Args) => Result,
    ...args: Args
  ) => Promise<Result>
  readonly resize: (size: WindowSize) => Promise<void>
  /** Returns the viewport as a PNG file. */
  readonly screenshot: () => Promise<Buffer>
  readonly close: () => Promise<void>
}

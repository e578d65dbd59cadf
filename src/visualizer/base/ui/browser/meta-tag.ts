export const readMetaTag = (name: string): string =>
  globalThis.document?.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content ?? ''

/** Returns a hash of the page's code. A stored result is valid only for the build that computed it. */
export const readBuildId = (): string => readMetaTag('faultline-build')

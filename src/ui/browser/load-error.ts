/** The document reports these errors itself, even if the app cannot start. See `scripts/config/load-errors.js`. */

export const isBrowserSupported = (): boolean => document.documentElement.dataset['loadError'] !== 'browser'

export const isLoadErrorShown = (): boolean => document.getElementById('load-error') !== null

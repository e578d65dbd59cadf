import type { BrowserDriver, WindowSize } from './driver.ts'
import { waitInPage } from './smoke-test.ts'

export const mainPages = {
  'first screen': '?welcome',
  course: 'course/',
  essay: 'course/time-and-logical-clocks/read/',
  scenario: 'scenarios/raft-log-replication/',
  algorithms: 'algorithms/',
  sandbox: 'algorithms/raft/',
  question: 'practice/lamport/#v1/7',
  worksheet: 'practice/worksheet/',
  challenge: 'challenges/echo/',
  teach: 'teach/',
}

const isReady = () => document.querySelector('html[data-ready], figure[data-hydrated]') !== null

export async function openPage(driver: BrowserDriver, url: string): Promise<void> {
  await driver.goto(url)
  await waitInPage(driver, isReady)
  await driver.evaluate(rewindIfPlaying)
}

/** Runs in the page. Pauses at the start, so that all engines show the same moment. */
function rewindIfPlaying(): void {
  if (!document.querySelector('.page-stage .stage:not([data-resting])')) return
  for (const key of [' ', 'Home']) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
}

/** Runs in the page. Stops an endless animation halfway, and finishes the others. */
async function freezeAnimations(): Promise<void> {
  await new Promise(requestAnimationFrame)
  for (const animation of document.getAnimations()) {
    const { iterations, duration } = animation.effect?.getComputedTiming() ?? {}
    if (iterations === Infinity) {
      animation.pause()
      animation.currentTime = Number(duration) / 2
    } else animation.finish()
  }
  await new Promise(requestAnimationFrame)
}

export async function takePicture(driver: BrowserDriver, size: WindowSize): Promise<Buffer> {
  await driver.resize(size)
  await driver.evaluate(freezeAnimations)
  await waitInPage(driver, isReady)
  return driver.screenshot()
}

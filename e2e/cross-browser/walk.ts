import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect } from '@playwright/test'
import { root } from '../../scripts/process.mjs'
import corpus from '../../src/runtime/share-link/corpus.json' with { type: 'json' }
import type { Visitor } from './visitor.ts'

const button = (name: string) => `//button[@aria-label="${name}" or normalize-space()="${name}"]`

/** A variant, twenty interventions, and every kind of them. */
const links = corpus.slice(1, 4).map(({ link }) => link)

/** Engines draw as fast as they can, here a few frames a second: what is to be seen is waited for, never a time. */
export const until = (visitor: Visitor, look: () => boolean): Promise<void> =>
  expect.poll(() => visitor.ask(look), { message: String(look), timeout: 60_000 }).toBe(true)

/** Through the page, by what every window has: the runs, and what is said of them, are the same in each engine and at each size. */
export async function walk(visitor: Visitor, address: string): Promise<void> {
  await open(visitor, address)
  await visitor.click(button('Draw it for me'))
  await until(visitor, () => document.querySelector('.welcome[data-step=bet]') !== null)
  await visitor.click('//*[@class="welcome-ways"]/button')
  await until(visitor, () => document.querySelector('.welcome[data-step=lost]') !== null)
  await open(visitor, `${address}?scenario=E3&variant=opening`)
  await until(visitor, () => {
    const term = document.querySelector('.said-band .term')
    const { textDecorationLine: line, textDecorationStyle: style } = getComputedStyle(term ?? document.body)
    return line === 'underline' && style === 'dotted'
  })
  await visitor.click(`//*[contains(@class, "said-band")]${button('Play')}`)
  await until(visitor, () => Number(document.querySelector('[role=slider]')?.getAttribute('aria-valuenow')) > 200)
  await visitor.type('k3')
  await until(visitor, () => document.querySelector('.node[aria-label^="S3,"][data-up=down]') !== null)
  await expectSameRun(visitor)
  for (const name of ['Many runs', 'Saved work', 'Help and settings']) await openDrawer(visitor, name)

  for (const link of links) {
    await open(visitor, `${address}${link}`)
    await expectSameRun(visitor)
  }
  await open(visitor, address)
  await writeAStop(visitor)
  await open(visitor, address)
  await present(visitor)
  await nameALecture(visitor, address)
}

/** The whole page in one file, from a disk, judges a history. */
export async function checkFromDisk(visitor: Visitor): Promise<void> {
  await open(visitor, pathToFileURL(join(root, 'dist/faultline.html')).href)
  await visitor.ask(() => {
    const lines = [
      'invoke, :f :write, :value 1',
      'ok, :f :write, :value 1',
      'invoke, :f :read',
      'ok, :f :read, :value 0',
    ]
    const text = lines.map((line) => `{:process 0, :type :${line}}`).join('\n')
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([text], 'my.edn'))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
  })
  await until(visitor, () => document.body.innerText.includes('Not linearizable since line 4'))
}

export async function open(visitor: Visitor, address: string): Promise<void> {
  // Where only what is behind the # differs, a browser does not load again.
  await visitor.go('about:blank')
  await visitor.go(address)
  await until(visitor, () => document.documentElement.hasAttribute('data-ready'))
}

/** By its own button, or on a phone by its line in the menu. */
async function choose(visitor: Visitor, name: string): Promise<void> {
  const hasButton = await visitor.ask(
    (title) =>
      [...document.querySelectorAll<HTMLElement>('header nav button')].some(
        ({ textContent, offsetWidth }) => textContent === title && offsetWidth > 0,
      ),
    name,
  )
  if (hasButton) return visitor.click(`//header${button(name)}`)
  await visitor.click(`//header${button('More')}`)
  await visitor.click(`//*[@role="menuitem"][normalize-space()="${name}"]`)
}

async function openDrawer(visitor: Visitor, name: string, look = async () => {}): Promise<void> {
  await choose(visitor, name)
  // More of it than its title.
  await until(visitor, () => Number(document.querySelector<HTMLElement>('dialog.panel')?.offsetHeight) > 250)
  await look()
  await visitor.click(button(`Close ${name}`))
}

export const expectSameRun = (visitor: Visitor): Promise<void> =>
  openDrawer(visitor, 'Share', async () => {
    // By then the page has asked which films the browser writes: that ended it in WebKitGTK once.
    await until(visitor, () =>
      [...document.querySelectorAll('button')].some(({ ariaLabel, textContent }) =>
        (ariaLabel ?? textContent).startsWith('Save the animation as'),
      ),
    )
    const [shown, address] = await visitor.ask(() => [
      document.querySelector('[aria-label="Run checksum"]')?.textContent ?? '',
      document.querySelector<HTMLTextAreaElement>('textarea[aria-label=Link]')?.value ?? '',
    ])
    const link = address.slice(address.indexOf('#'))
    expect(shown, link).toBe(checksumOnTheCommandLine(link))
  })

/** All that is written in a field is to be seen. */
async function writeAStop(visitor: Visitor): Promise<void> {
  // On a phone the panel is away until it is asked for.
  const hasPanel = await visitor.ask(() => document.querySelector('.page-side')?.checkVisibility() === true)
  if (!hasPanel) await visitor.click(button('Why?'))
  await visitor.type('a')
  await visitor.click('(//form//textarea)[1]')
  await visitor.type(
    'Whoever reads this sentence sees all of it, although it has more than two lines in a panel as narrow as this.',
  )
  await until(visitor, () => {
    const { value, clientHeight, scrollHeight } = document.querySelector('form textarea') as HTMLTextAreaElement
    return value.endsWith('this.') && clientHeight > 60 && scrollHeight <= clientHeight
  })
}

/** The sentence, the large Play and everybody on the stage are there whole. */
async function present(visitor: Visitor): Promise<void> {
  await choose(visitor, 'Present')
  await until(visitor, () => {
    const isWithin = (part: Element, whole: Element | null) => {
      const [a, b] = [part.getBoundingClientRect(), (whole ?? part).getBoundingClientRect()]
      return a.top >= b.top && a.bottom <= b.bottom && a.left >= b.left && a.right <= b.right
    }
    const said = document.querySelector('.said-band')
    const [stage, nodes] = [document.querySelector('.stage'), [...document.querySelectorAll('.stage .node')]]
    const parts = [...(said?.querySelectorAll('.said-text, .said-action button') ?? [])]
    return (
      document.querySelector('.hall-menu') !== null &&
      parts.length === 2 &&
      parts.every((part) => isWithin(part, said)) &&
      nodes.length === 5 &&
      nodes.every((node) => isWithin(node, stage))
    )
  })
}

/** Whoever gives a lecture its title and leaves at once finds it again. */
async function nameALecture(visitor: Visitor, address: string): Promise<void> {
  await open(visitor, address)
  await choose(visitor, 'Library')
  await visitor.click(`//dialog${button('Make a lecture')}`)
  await visitor.click('//input[@aria-label="Title"]')
  await visitor.type('Night before the exam')
  await open(visitor, address)
  await choose(visitor, 'Library')
  await until(visitor, () => document.querySelector('dialog')?.innerText.includes('Night before the exam') === true)
}

function checksumOnTheCommandLine(link: string): string {
  const args = [join(root, 'scripts/cli.mjs'), 'sim', link, '--json']
  // An expectation that is not met is none of our business here, and neither is a run that has changed since.
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  return (JSON.parse(stdout) as { checksum: string }).checksum
}

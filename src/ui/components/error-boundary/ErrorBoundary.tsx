import { Component, createContext, use, useCallback, useEffect, useRef, useState, type ReactNode } from 'react'
import { WorkspaceContext } from '../../state/usePlayer.ts'
import { Button } from '../Button.tsx'
import { strings as saysKit, strings } from '../strings.ts'
import { strings as kitSays } from './strings.ts'

/** Shows what is left to do about an error. `isByItself`: nobody has asked. */
type TryAgain = (isByItself?: boolean) => void

interface CatchingProps {
  readonly renderInstead: (tryAgain: TryAgain) => ReactNode
  readonly children: ReactNode
}

/** An error in what it holds ends that alone. React writes it to the console. */
export class Catching extends Component<CatchingProps, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false }
  private wasByItself = false

  static getDerivedStateFromError = () => ({ hasFailed: true })

  /** By itself only once: what fails again waits for somebody. */
  private readonly tryAgain = (isByItself = false) => {
    if (isByItself && this.wasByItself) return
    this.wasByItself = isByItself
    this.setState({ hasFailed: false })
  }

  override render() {
    return this.state.hasFailed ? this.props.renderInstead(this.tryAgain) : this.props.children
  }
}

interface BoundaryProps {
  readonly view: keyof typeof kitSays
  /** That of the view, for its place in the page. */
  readonly className?: string
  readonly children: ReactNode
}

/** Around one view of the page: where it fails, it says so, and the rest works on. */
export const ErrorBoundary = ({ view, className = '', children }: BoundaryProps) => (
  <Catching
    renderInstead={(tryAgain) => (
      <Failed text={saysKit.viewFailed({ view: kitSays[view]() })} className={className} tryAgain={tryAgain} />
    )}
  >
    {children}
  </Catching>
)

/** Closes what was opened over or beside the page, also where it failed. */
export const CloseContext = createContext<(() => void) | null>(null)

interface FailedProps {
  readonly text: string
  readonly className: string
  readonly tryAgain: TryAgain
}

/** Another moment, or other work, may well be shown. */
function Failed({ text, className, tryAgain }: FailedProps) {
  const work = use(WorkspaceContext)
  const close = use(CloseContext)
  const failed = useRef(work)
  useEffect(() => {
    if (work !== failed.current) tryAgain()
    const stops = [work?.player.subscribe(() => tryAgain()), work?.player.onFrame(() => tryAgain(true))]
    return () => stops.forEach((stop) => stop?.())
  }, [work, tryAgain])
  return (
    <div
      role="alert"
      className={`flex flex-wrap content-center items-center justify-center gap-x-4 gap-y-1 bg-bg px-4 py-2 text-ink ${className}`}
    >
      <p className="max-w-160 text-14">{text}</p>
      <Button look="outline" className="text-14" onClick={() => tryAgain()}>
        {saysKit.tryAgain()}
      </Button>
      {close && (
        <Button className="text-14" onClick={close}>
          {saysKit.closeIt()}
        </Button>
      )}
    </div>
  )
}

/** For what React does not run, as the frames of a drawing: hands an error to the boundary around. */
export function useFailing(): (error: unknown) => void {
  const [, set] = useState(null)
  return useCallback(
    (error) =>
      set(() => {
        throw error
      }),
    [],
  )
}

/** In place of the whole page, where nothing else is left of it. `onAfresh` forgets what this tab would go on with. */
export function Fallen({ onAfresh }: { onAfresh: () => void }) {
  // The picture that is seen until the page is ready would be all that is seen.
  useEffect(() => document.getElementById('opening')?.remove(), [])
  return (
    <main role="alert" className="m-auto grid max-w-160 gap-4 p-6">
      <h1 className="text-24 font-bold">{strings.pageFailed()}</h1>
      <p>{strings.pageFailedHint()}</p>
      <div className="flex flex-wrap gap-2">
        <Button look="filled" onClick={() => location.reload()}>
          {strings.loadAgain()}
        </Button>
        <Button
          look="outline"
          onClick={() => {
            onAfresh()
            location.assign(location.pathname)
          }}
        >
          {strings.beginAfresh()}
        </Button>
      </div>
    </main>
  )
}

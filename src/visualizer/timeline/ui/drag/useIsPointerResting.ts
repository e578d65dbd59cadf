import { useEffect, useState } from 'react'
import { distance, type Point } from '#visualizer/scene/layout/geometry.ts'
import { useDragStore } from './store.ts'

/** About the radius of a fault's handle. */
const REST_RADIUS_PX = 20

/** Returns true while the mouse stays where it has released a fault, until a key is pressed. */
export function useIsPointerResting(): boolean {
  const [isResting, setResting] = useState(false)

  useEffect(() => {
    const controller = new AbortController()
    const options = { signal: controller.signal, capture: true }
    let released: Point | undefined

    const rest = (at?: Point) => {
      released = at
      setResting(at !== undefined)
    }
    const onRelease = ({ x, y, pointerType }: PointerEvent) => rest(pointerType === 'mouse' ? { x, y } : undefined)
    const onMove = (event: PointerEvent) => {
      if (released && distance(released, event) > REST_RADIUS_PX) rest()
    }

    addEventListener('pointerup', (event) => (useDragStore.getState().drag ? onRelease(event) : rest()), options)
    addEventListener('pointermove', onMove, options)
    addEventListener('keydown', () => rest(), options)
    return () => controller.abort()
  }, [])

  return isResting
}

import { Playhead } from './Playhead.tsx'
import './lanes.css'

const MIDDLE_PX = 9

export function PlayheadTrack() {
  return (
    <div className="lanes lanes-track" aria-hidden="true">
      <Playhead top={MIDDLE_PX + 10} bottom={MIDDLE_PX - 6} />
    </div>
  )
}

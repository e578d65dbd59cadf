import { mqttBrokerConfig } from '../features/teach/classroom/room-config.ts'
import { TeachPage } from '../features/teach/lecture/TeachPage.tsx'
import { startTalkTimer } from '../features/teach/presentation/speaker/talk-timer.ts'

/** Renders the page for lecturers, and passes in what it needs from features that it may not import. */
export const LecturerPageRoute = () => <TeachPage hasLiveVoting={mqttBrokerConfig !== null} onStart={startTalkTimer} />

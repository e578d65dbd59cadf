import { mqttBrokerConfig } from '#features/teach/classroom/room-config.ts'
import { PresentPage } from '#features/teach/lecture/PresentPage.tsx'
import { startTalkTimer } from '#features/teach/presentation/speaker/talk-timer.ts'

/** Renders the page of lectures, and passes in what it needs from features that it may not import. */
export const Page = () => <PresentPage hasLiveVoting={mqttBrokerConfig !== null} onStart={startTalkTimer} />

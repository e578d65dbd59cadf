import { mqttBrokerConfig } from '#teach/ui/classroom/room-config.ts'
import { PresentPage } from '#teach/ui/lecture/PresentPage.tsx'
import { startTalkTimer } from '#teach/ui/presentation/speaker/talk-timer.ts'

/** Renders the page of lectures, and passes in what it needs from features that it may not import. */
export const Page = () => <PresentPage hasLiveVoting={mqttBrokerConfig !== null} onStart={startTalkTimer} />

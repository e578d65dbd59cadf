import { ChallengesPage } from '#challenges/ui/catalog/ChallengesPage.tsx'

export const Page = () => <ChallengesPage />

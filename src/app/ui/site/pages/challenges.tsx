import { ChallengesPage } from '#features/challenges/catalog/ChallengesPage.tsx'

export const Page = () => <ChallengesPage />

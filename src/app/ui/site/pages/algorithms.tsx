import { AlgorithmsPage } from '#course/ui/algorithms/AlgorithmsPage.tsx'

export const Page = () => <AlgorithmsPage />

import { AlgorithmsPage } from '#features/algorithms/catalog/AlgorithmsPage.tsx'

export const Page = () => <AlgorithmsPage />

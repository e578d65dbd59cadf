import { ValidationPage } from '#features/algorithms/validation/ValidationPage.tsx'

export const Page = () => <ValidationPage />

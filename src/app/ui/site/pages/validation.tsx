import { ValidationPage } from '#real-systems/ui/validation/ValidationPage.tsx'

export const Page = () => <ValidationPage />

import { spec } from '../spec.ts'

const { reliability: reliabilities, order: orders } = spec.settings

/** Every combination of a reliability and a delivery order. */
export const settingCombinations = orders.choices.flatMap((order) =>
  reliabilities.choices.map((reliability) => ({ reliability, order })),
)

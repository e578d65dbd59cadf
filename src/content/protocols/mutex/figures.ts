import { getCardsFigure } from './cards.ts'

export const figures = { cards: getCardsFigure }

/** Two secret keys whose room codes share their first four letters, found by trying a few thousand keys. */
export const collidingSecrets = [
  'AAABAgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA',
  'AAAEowAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA',
] as const

- id: prove-minimal-movement
  question: >-
    In consistent hashing, each of n servers has v tokens at independent, uniformly random positions on a ring. A key
    belongs to the server of the first token at or after the key’s hash. Another server joins, with v tokens chosen in
    the same way. Prove that no key moves between two old servers, and derive the expected share of keys that move.
    Why can no evenly balanced scheme move fewer? For comparison, derive the share that moves under a uniform hash mod
    n when n grows from 3 to 4.
  answer:
    - >-
      The keys and the old tokens keep their positions. So the first token at or after a key is either the same as
      before, or a new token. The key therefore stays, or moves to the new server.
    - >-
      The keys that move are exactly those that the new server owns. All n + 1 servers choose their tokens in the same
      way, so each is equally likely to own a given key. The expected share is 1/(n + 1). Any balanced scheme must
      give that share to the new server, which starts empty, so it must move at least as many keys.
    - >-
      Under hash mod n, a key with hash h stays only if h mod 3 = h mod 4. That holds exactly if h mod 12 is 0, 1 or
      2. So 9/12 = 3/4 of the keys move, instead of 1/4.
  points:
    - The old tokens stay in place, so a key’s owner can change only to the new server.
    - The expected share is shown to be 1/(n + 1), for example by symmetry.
    - Any balanced scheme must move that share to the new, empty server.
    - Under hash mod n, only 3 of every 12 hash values keep their server, so 3/4 of the keys move.
  run: scenario:consistent-hashing?variant=fixed
  shows: >-
    When a fourth shard joins the ring, 264 of 1,000 keys move, all of them to the new shard.

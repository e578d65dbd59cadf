- id: unreachable-holder
  question: A server uses cache leases and keeps reads linearizable. A write arrives while a partition cuts off a cache that holds a lease. What happens to the write?
  right: It waits until that lease expires.
  why: After that, the cache no longer uses its copy.
  wrong:
    - answer: It waits until the partition heals, however long that takes.
      why: That happens with callbacks that never expire.
    - answer: It completes at once.
      why: The cache could then return the old value.
    - answer: It is applied, but just to the reachable caches.
      why: The cache that is cut off would still return the old value.
  scenario: cache-leases

- id: no-wait-for-ack
  question: A server sends invalidations, and acknowledges a write without waiting for the caches’ ACKs. No message is lost. What can happen?
  right: A later read returns the old value.
  why: A cache uses its copy until the invalidation arrives.
  wrong:
    - answer: A cache keeps the old value forever.
      why: The invalidation eventually arrives.
    - answer: The server loses the acknowledged write.
      why: The server has stored it.
    - answer: Nothing that violates linearizability.
      why: A read can start after the write has completed, and still be stale.
  scenario: cache-invalidation

- id: ttl
  question: A cache fetched a DNS record with a TTL of 60 s. The record changes on the server 10 s later. For how much longer may the cache return the old record?
  right: About 50 s
  why: The TTL runs from the fetch, and the server does not notify the cache.
  wrong:
    - answer: About 60 s
      why: The change does not restart the TTL.
    - answer: About 10 s
      why: That is the time that has already passed.
    - answer: Not at all
      why: A DNS server sends no invalidations to caches.
  scenario: dns-caching-and-ttl

- id: stale-set
  question: A client misses in a look-aside cache and reads x = 1 from the database. Another client writes x = 2 and deletes x from the cache. Then the first client’s SET arrives. What happens without tokens or expiry?
  right: The cache keeps 1, because the SET came last.
  why: The delete came too early to remove the old value.
  wrong:
    - answer: The cache rejects the SET, because x was deleted.
      why: It needs a token to detect that.
    - answer: The cache fetches 2 from the database.
      why: A look-aside cache never contacts the database.
    - answer: The database goes back to 1.
      why: A SET changes only the cache.
  scenario: look-aside-cache

- id: server-restarts
  question: A server restarts and has forgotten which caches hold leases. What lets it keep reads linearizable?
  right: Delaying writes for the longest lease term
  why: By then, allowing for drift, all leases from before the crash have expired.
  wrong:
    - answer: Delaying reads for the longest lease term
      why: Reads do not make any copy stale.
    - answer: Treating all the earlier leases as expired at once
      why: The caches do not know of the restart, and keep using their copies.
    - answer: Granting only shorter leases
      why: That does not end the old leases.

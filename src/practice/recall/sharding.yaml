- id: modulo-growth
  question: Keys are placed by a uniform hash modulo the number of servers. About what share of the keys moves when a fifth server is added to four?
  right: 80%
  why: A key stays only if its hash has the same remainder for 4 and 5, which is true of one key in five.
  wrong:
    - answer: 20%
      why: That is the expected share with consistent hashing.
    - answer: 25%
      why: That is the share that each old server had.
    - answer: 100%
      why: One key in five keeps its server.

- id: ring-join
  question: A consistent hashing ring has the positions 0 to 99, with servers at 20, 55 and 90. A key belongs to the first server at or after it. What happens when a server joins at 35?
  right: It takes keys 21 to 35 from server 55.
  why: Those keys now reach 35 before they reach 55.
  wrong:
    - answer: It takes keys 21 to 35 from server 20.
      why: Server 20 owns the keys 91 to 99 and 0 to 20.
    - answer: It takes keys 35 to 54 from server 55.
      why: A server owns the keys before its position, and not after it.
    - answer: It takes some keys from each of the servers.
      why: With one token, it splits only one arc.

- id: server-leaves
  question: In consistent hashing with one token per server and no replication, a server leaves. What happens to its keys?
  right: They all move to the next server on the ring.
  why: That server now has the first token after those keys.
  wrong:
    - answer: They are spread evenly over the remaining servers.
      why: That needs many virtual nodes per server.
    - answer: They are split between its two neighbors.
      why: Keys move in only one direction.
    - answer: All keys in the system are hashed again.
      why: The keys’ positions do not depend on the servers.

- id: timestamp-key
  question: A table is sharded by ranges of its key, and the key is the time of insertion. What happens to new rows?
  right: They all go to one shard.
  why: The newest keys are all in the last range, which becomes a hot spot.
  wrong:
    - answer: They are spread evenly over the shards.
      why: That would need a hash of the key, or another key.
    - answer: They go to the least loaded shard.
      why: The key alone decides the shard.
    - answer: They are copied to every shard.
      why: That would be replication.

- id: virtual-nodes
  question: Which problem do virtual nodes reduce in consistent hashing?
  right: Servers own very unequal parts of the ring.
  why: The sum of many small arcs varies less than one large arc.
  wrong:
    - answer: One key gets most of the requests.
      why: That key still has one owner.
    - answer: A range query has to ask all of the shards.
      why: Hashing still scatters adjacent keys.
    - answer: The shard map has too many entries.
      why: Virtual nodes make the map larger.

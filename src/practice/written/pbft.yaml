- id: fifth-replica
  question: >-
    An operator adds a fifth replica to a PBFT cluster that tolerates f = 1 Byzantine replica, but keeps the quorum
    size of 3. So a request is prepared with its PRE-PREPARE and PREPAREs from 2 backups, and then committed with 3
    COMMITs. A replica’s own messages count. Show how a faulty primary can make two correct replicas execute different
    requests with the same sequence number. Then derive the conditions that safety and progress put on the quorum size
    q for N replicas, and find q for this cluster.
  answer:
    - >-
      The primary, S1, has two client requests, A and B. It sends a PRE-PREPARE for A with number 1 to S2 and S3, and
      one for B with number 1 to S4 and S5. Each pair exchanges PREPAREs, so its request is prepared, and then
      exchanges COMMITs. S1 adds a COMMIT for A to S2, and a COMMIT for B to S4. Each now has three matching COMMITs,
      so S2 executes A and S4 executes B.
    - >-
      Two quorums may share as few as 2q − N replicas. For safety, they must share a correct replica, which votes for
      only one request. So 2q − N ≥ f + 1. For progress, the correct replicas alone must form a quorum, so q ≤ N − f.
      With N = 5 and f = 1, this gives 3.5 ≤ q ≤ 4, so q = 4.
  points:
    - The primary sends different requests with the same view and sequence number to two disjoint pairs of backups.
    - Each pair forms a quorum with the primary in both phases, so both requests are executed.
    - Any two quorums must share a correct replica, so 2q − N ≥ f + 1.
    - The faulty replicas may never respond, so q ≤ N − f.
    - This cluster needs q = 4.
  run: scenario:pbft-equivocating-primary?variant=five-replicas
  shows: >-
    With quorums of three among five replicas, S2 executes A as number 1, and S4 executes B as number 1.

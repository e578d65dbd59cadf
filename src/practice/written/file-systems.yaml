- id: count-appended-records
  question: >-
    An application logs one record per sale with GFS record append, and retries after an error or a timeout. Two sales
    can have identical contents. All records fit in one chunk. A reader counts the sales by scanning one up-to-date
    replica of the chunk. Explain how one lost message can make the count too high. Why can the reader still not miss
    an acknowledged sale, whichever of these replicas it scans? Say what the writers and the reader must do so that
    each such sale counts once, and padding and fragments do not count.
  answer:
    - >-
      The primary writes a record, but its message to another replica is lost. The append fails, and the written
      copies are not removed. The client retries, and the primary appends the record again at a new offset. The
      primary now has the record twice, so a reader there counts two sales.
    - >-
      The primary acknowledges an append only when all replicas have written the whole record at the same offset. So
      each replica has every acknowledged sale at least once.
    - >-
      A writer must give each sale a unique ID, and use the same ID in every retry. The reader counts each ID once.
      Comparing contents would wrongly merge two identical sales. The writer also adds a checksum to each record, and
      the reader skips all data without a valid checksum.
  points:
    - A lost message causes a retry at a new offset, while the first copy stays on at least one replica.
    - An append is acknowledged only when every replica has written the record.
    - Each sale has a unique ID that stays the same in retries, and the reader counts each ID once.
    - The reader recognizes padding and fragments by a check such as a checksum.
  run: scenario:gfs-record-append?variant=fixed
  shows: >-
    A lost message makes the client append record b at offsets 2 and 3, but a reader that checks the records still
    counts three records for a, b and c.

- id: append-retry
  question: In GFS, a record append is written on two replicas, but does not reach the third. The client retries, and the retry succeeds. What do the replicas contain?
  right: Two have the record twice, and one has it once.
  why: The retry gets a new offset, and the first attempt is not undone.
  wrong:
    - answer: All three have the record exactly once.
      why: GFS does not remove duplicates.
    - answer: All three have the record twice, at the same offsets.
      why: The third replica missed the first attempt.
    - answer: Two have it once, and one lacks it.
      why: A successful append is on all replicas.
  scenario: gfs-record-append

- id: afs-two-writers
  question: Two AFS clients on different machines open the same file and change different parts of it. A closes the file, and then B closes it. What does the server store?
  right: B’s version, without A’s changes
  why: A close stores the whole file, so the last close wins.
  wrong:
    - answer: A’s version, because B’s close is rejected
      why: AFS does not reject the second close.
    - answer: A file with the changes of both
      why: AFS does not merge files.
    - answer: Both versions, for the user to merge
      why: The server keeps only one version.

- id: nfs-restart
  question: An NFS version 2 server crashes and restarts while a client is reading a file. What must the client do to continue?
  right: Resend its request with the same file handle
  why: The server is stateless, and each request contains all that it needs.
  wrong:
    - answer: Open the file again to get a new file descriptor
      why: The server keeps no open files.
    - answer: Register its callbacks again
      why: NFS version 2 has no callbacks.
    - answer: Tell the server which blocks it has cached
      why: The server does not track caches.

- id: chunk-locations
  question: How does a GFS master find the locations of the chunks’ replicas after a restart?
  right: It asks the chunkservers.
  why: Each chunkserver knows best which chunks it has.
  wrong:
    - answer: It replays them from its operation log.
      why: The log has the names and each file’s chunks, but no locations.
    - answer: It hashes each chunk’s handle.
      why: Placement is not computed from a hash.
    - answer: It asks the connected clients.
      why: Clients cache only a few locations, which may be stale.

- id: afs-scales
  question: Why can an AFS server usually support more clients than an NFS version 2 server?
  right: Clients use cached files without polling it.
  why: A callback promise replaces the repeated validation.
  wrong:
    - answer: It keeps no state about its clients.
      why: AFS records callback promises. It is NFS that is stateless.
    - answer: Clients fetch files from each other.
      why: Clients fetch files only from servers.
    - answer: Clients never send it their changes.
      why: They send a changed file on close.

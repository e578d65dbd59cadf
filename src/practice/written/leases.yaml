- id: reads-without-token
  question: >-
    A lock service grants leases with increasing fencing tokens. The holder reads a file, changes its copy and
    writes the whole file back. The storage remembers the highest token that it has seen, and rejects requests with
    lower tokens. Clients may pause for any length of time. A programmer sends the token only with writes, so reads
    are always served. Give an execution in which an acknowledged update is lost. Would it help to check the lease
    just before writing? Explain why sending the token with reads prevents the loss.
  answer:
    - >-
      Ana gets token 33, reads the file and is paused. Her lease expires. Ben gets token 34 and reads the file. Ana
      resumes and writes. The storage has not seen 34, so it accepts and acknowledges her write. Ben then writes his
      copy with token 34. It lacks Ana’s change, so her update is lost.
    - Checking the lease does not help, because Ana can be paused between the check and the write.
    - >-
      If reads carry the token, Ben’s read raises the storage’s highest token to 34. If Ana’s write arrives before
      that read, Ben’s copy includes it. If it arrives afterward, it is rejected and never acknowledged.
  points:
    - The old holder’s lease expires, and its write arrives between the new holder’s read and write.
    - The storage accepts that write, because it has not seen the newer token.
    - The new holder overwrites the update with a copy that lacks it.
    - A check does not help, because a pause or a delay can follow it.
    - With tokens on reads, the storage rejects the old holder from the new holder’s read on.
  run: scenario:locks-and-fencing-tokens?variant=read-without-token
  shows: >-
    The storage accepts Ana’s late write with token 33 after Ben’s read, and Ben’s write with token 34 erases it.

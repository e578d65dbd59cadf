- id: worker-crashes
  question: A MapReduce worker has completed one map task and one reduce task, and then crashes. Other reduce tasks have not fetched its map output yet. Which of its tasks run again?
  right: Only the map task
  why: Map output is on the worker’s local disk, but reduce output is in the shared store.
  wrong:
    - answer: Only the reduce task
      why: The reduce output is safe in the shared store.
    - answer: Both of the tasks
      why: The completed reduce task’s output survives the crash.
    - answer: Neither of the tasks
      why: The other reduce tasks still need the lost map output.
  scenario: mapreduce-worker-failure

- id: slow-map
  question: All map tasks of a MapReduce job have finished except one. What can the reduce tasks do meanwhile?
  right: Fetch the finished output, but not call reduce
  why: The last map task may still emit a value for any key.
  wrong:
    - answer: Call reduce for the keys received so far
      why: Reduce must get all values of a key in one call.
    - answer: Write their output, and correct it later
      why: An output file is written once.
    - answer: Finish without the last map task
      why: The result would be incomplete.

- id: combiner
  question: For which job can the reduce function be used unchanged as the combiner?
  right: The maximum of each key’s values
  why: The maximum of partial maximums is the overall maximum.
  wrong:
    - answer: The mean of each key’s values
      why: A mean of means is wrong if the groups differ in size.
    - answer: The median of each key’s values
      why: A median of medians is not the median in general.
    - answer: The number of distinct values of each key
      why: Partial counts do not show which values they share.

- id: backup-finishes
  question: A MapReduce map task and its backup task both complete. What does the coordinator do?
  right: It uses the first, and ignores the second.
  why: A deterministic task gives the same output both times, and only one may count.
  wrong:
    - answer: It passes both outputs to the reduce tasks.
      why: Each pair would then be counted twice.
    - answer: It compares both outputs, and votes.
      why: MapReduce does not tolerate Byzantine workers.
    - answer: It discards both, and runs the task a third time.
      why: One completed execution is enough.
  scenario: mapreduce-backup-tasks
  variant: fixed

- id: output-files
  question: A MapReduce job has 100 map tasks, 5 reduce tasks and 20 workers. How many final output files does it write?
  right: '5'
  why: Each reduce task writes one file.
  wrong:
    - answer: '1'
      why: The reduce tasks’ files are not merged.
    - answer: '20'
      why: The number of workers does not affect the output.
    - answer: '500'
      why: That is the number of intermediate partitions.

- id: amdahl
  question: A fifth of a job’s work is sequential, and the rest is perfectly parallel. What is its speedup with four workers?
  right: '2.5'
  why: By Amdahl’s law, it is 1 / (0.2 + 0.8/4).
  wrong:
    - answer: '3.2'
      why: This multiplies the workers by the parallel fraction.
    - answer: '4.0'
      why: The sequential part does not get faster.
    - answer: '5.0'
      why: That is the limit for infinitely many workers.

- id: repeated-executions
  question: >-
    A MapReduce job counts the words in four splits: “a b a”, “b c”, “a c c” and “d a”. Write its map and reduce
    functions. The third map task is slow, so the coordinator starts a backup task, and both executions finish. What
    does the job output if the coordinator wrongly passes both results to the reduce tasks? Explain how MapReduce
    makes a second execution harmless, for a map task and for a reduce task. Which property of the functions makes it
    irrelevant which execution is used?
  answer:
    - >-
      Map emits (word, 1) for each occurrence of a word. Reduce gets a word with all its values, and emits the word
      with their sum.
    - >-
      If both results are used, “a c c” is counted twice. The output is a: 5, b: 2, c: 5, d: 1, although a occurs four
      times and c three times.
    - >-
      The coordinator normally records only the first completion of a map task, so each reduce task uses that task’s
      output once. Each execution of a reduce task writes its own temporary file, and renames it atomically to the
      output file. So that file holds the complete output of exactly one execution.
    - >-
      The functions must be deterministic. The input never changes, so every execution of a task then produces the
      same output.
  points:
    - Map emits a count under each word as the key, and reduce adds the counts.
    - >-
      The wrong output is a: 5, b: 2, c: 5, d: 1.
    - The coordinator records only one completion of each map task.
    - A reduce task writes a temporary file and renames it atomically.
    - The functions must be deterministic.
  run: scenario:mapreduce-backup-tasks
  shows: >-
    The coordinator records both executions on the split “a c c”, so the job counts a and c five times each.

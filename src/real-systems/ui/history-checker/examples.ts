export const exampleHistories = {
  // Both reads overlap the second write, which can take effect between them.
  linearizable: {
    title: 'Concurrent reads',
    text: `{"p": "Ana", "f": "write", "v": 1, "call": 1, "ret": 2}
{"p": "Ana", "f": "write", "v": 2, "call": 3, "ret": 8}
{"p": "Ben", "f": "read", "out": 1, "call": 4, "ret": 5}
{"p": "Ben", "f": "read", "out": 2, "call": 6, "ret": 7}`,
  },
  // The read starts after the second write has completed.
  staleRead: {
    title: 'Stale read',
    text: `{"p": "Ana", "f": "write", "v": 1, "call": 1, "ret": 2}
{"p": "Ana", "f": "write", "v": 2, "call": 3, "ret": 4}
{"p": "Ben", "f": "read", "out": 1, "call": 5, "ret": 6}`,
  },
  timeout: {
    title: 'Timed-out write (Jepsen EDN)',
    text: `; The second write times out (:info), so it may take effect at any later time.
{:process 1, :type :invoke, :f :write, :value 1}
{:process 1, :type :ok, :f :write, :value 1}
{:process 0, :type :invoke, :f :write, :value 2}
{:process 0, :type :info, :f :write, :value 2}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 2}`,
  },
  writeSkew: {
    title: 'Write skew (transactions)',
    text: `; Two transactions each read the list that the other one appends to.
{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 1]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :y []] [:append :x 1]]}
{:process 2, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
{:process 2, :type :ok, :f :txn, :value [[:r :x [1]] [:r :y [1]]]}`,
  },
} as const

- id: explain-double-spend
  question: >-
    A merchant delivers goods once a Bitcoin payment has two confirmations. A customer has 30% of the hash power, and
    all other miners are honest. All blocks take equal work, and network delays are negligible. Describe how the
    customer can try to get the goods and keep the coin. Why do the honest nodes’ checks of signatures and spent coins
    not stop this? Explain what the merchant gains by waiting for more confirmations, and what changes if the customer
    has 60%.
  answer:
    - >-
      The customer broadcasts the payment. It also mines a secret branch that starts before the payment’s block, and
      pays the same coin to itself there. If that branch is longer than the public chain after the delivery, the
      customer publishes it. Honest nodes switch to it, which undoes the payment.
    - >-
      The customer owns the coin, so both signatures are valid. Each branch spends the coin only once, so each branch
      passes the checks.
    - >-
      With 30%, the secret branch grows more slowly on average, so a longer wait tends to leave it further behind. It
      makes up a deficit of z blocks with probability (3/7)ᶻ. The risk therefore falls exponentially, but never
      reaches zero. With 60%, the secret branch grows faster, and eventually overtakes with probability 1, however
      long the merchant waits.
  points:
    - The customer mines a branch that forks before the payment and spends the same coin differently.
    - It publishes a longer branch after the delivery, and honest nodes switch to that branch.
    - >-
      Each branch is valid by itself: the owner signed the transaction, and the coin is spent once.
    - With 30%, more confirmations make success less likely, but never impossible.
    - With 60%, the attack eventually succeeds for any number of confirmations.
  run: scenario:double-spending
  shows: >-
    The payee accepts a coin after two confirmations, and loses it when the attacker publishes a secret branch of
    three blocks.

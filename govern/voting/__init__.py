"""How the cluster decides: by-laws, motions and votes, elections, secret ballots, proxies and discussion."""

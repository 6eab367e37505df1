points:
  - While a popular entry is missing, every request goes to the database, until one refills it.
  - I let one request per key do the work, across all servers.
  - The others either wait for it, or get the old value.
say: One request per key refreshes the value. The others get the old one.

takes:
  - question: load/every-ten-minutes
  - question: load/trending-list-on-eighty-servers

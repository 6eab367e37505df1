points:
  - A candidate needs votes from a majority of all members, however many are up.
  - Each server votes once per term, so a term has at most one leader.
  - A server votes only for a log that's at least as up to date as its own.
  - Any two majorities overlap, so the winner has every committed entry.
say: Each server votes once per term, so a term has at most one leader.

takes:
  - id: homegrown-election
    scenario: raft-election?view=voting
    situation: >-
      You're reviewing a homegrown Raft with five servers. A leader commits an entry of its own term once three have it.
      Each server votes once per term, and keeps its term and its log on disk. Servers crash and restart, and the
      network can split.
    ask: What are the rules for winning an election?
    controls:
      A candidate needs:
        A majority of the servers that answer: win-with=reachable
        Three votes: win-with=majority
      A server keeps its vote:
        On disk: vote-storage=disk
        In memory: vote-storage=memory
      It votes for a candidate whose log:
        Is at least as long as its own: log-check=length
        Ends in a later term, or the same one and is no shorter: log-check=up-to-date
        Is in any state, since a leader repairs logs: log-check=none
    require:
      - need: A term never has two leaders.
        cases: [election=split, election=restart]
        always: winners <= 1
        headline: S1 and S5 both lead term 2.
        reply: >-
          {if(election = 'split', 'S5 could only reach S4, so two votes were a majority of those that answered, while S1
          won on the other side. Only majorities of all five have to overlap.', '')}{if(election != 'split', 'S3 voted
          for S1, restarted, and voted for S5 in the same term. The two majorities did overlap, but in a server that had
          forgotten its vote.', '')}
      - need: A new leader has every committed entry.
        cases: [election=longer-log, election=shorter-log]
        always: voting_safe
        headline: S5 wins without a committed entry, and erases it.
        reply: >-
          {if(log_check = 'length', 'S5 had the longest log, but it ended in leftovers from term 2, and lacked the entry
          committed in term 3.', 'S5 won without the committed entry.')} A leader repairs logs by making them match its
          own, so that entry is gone.
    lesson: >-
      Any two majorities of all five share a server. If it remembers its vote, a term has one leader, and if it refuses
      a log that's behind its own, that leader has every committed entry.
    harder:
      situation: >-
        In your five-server Raft cluster, each server votes once per term, and saves that vote to disk. When the leader
        crashes, some logs may lack a committed entry, and some may end in uncommitted entries from an older leader. A
        teammate wants voters to check a candidate's log with only one comparison. To make up for that, a candidate
        would need every server's vote.
      ask: What do voters compare, and how many votes does a candidate need?
      controls:
        Voters compare:
          Only the last entry's term: log-check=last-term
          The last entry's term, then the length: log-check=up-to-date
          Only the length: log-check=length
        A candidate needs: { All five votes: win-with=all, Three votes: win-with=majority }
      require:
        - need: A new leader has every committed entry.
          cases: [election=longer-log, election=shorter-log]
          always: voting_safe
          headline: S5 wins without a committed entry, and erases it.
          reply: >-
            {if(log_check = 'length', 'S5 had the longest log, but its extra entries were leftovers from an older
            term.', 'S5 ended in the same term as the others, but one entry short.')} So S5 won without the committed
            entry, and overwrote it.
        - need: When the leader crashes, another takes over.
          cases: [election=longer-log, election=shorter-log]
          always: winners = 1
          headline: S1 is down, so no one can get five votes.
          reply: You hold an election because a server is down, and that server can't vote. No one will ever win.
      lesson: >-
        The last term comes first, because a longer log can hold leftovers. Within a term, the longer log has more. With
        both checks, a majority is enough.

  - id: vanished-write
    scenario: raft-election?view=voting
    situation: >-
      Your five-server Raft cluster lost a committed write after its leader crashed, and you're rewriting the election.
      Each server votes once per term, and saves that vote to disk. Some logs are behind, and some end in uncommitted
      entries from an old leader. The network can split.
    ask: Who gets a server's vote, and how many votes win?
    controls:
      A voter refuses a candidate whose:
        Current term is lower, whatever its log: log-check=none
        Log is shorter: log-check=length
        Log ends in an older term, or the same one and is shorter: log-check=up-to-date
        Log ends in an older term: log-check=last-term
      A candidate needs:
        All five votes: win-with=all
        A majority of the servers that answer: win-with=reachable
        Three votes: win-with=majority
    require:
      - need: A new leader has every committed entry.
        cases: [election=longer-log, election=shorter-log]
        always: voting_safe
        headline: S5 wins without a committed entry, and erases it.
        reply: >-
          {if(log_check = 'none', 'Any server gets a higher term just by timing out, so that says nothing about its
          log.', '')}{if(log_check = 'length', 'S5 had the longest log, but its extra entries were leftovers from an
          older term.', '')}{if(log_check != 'none' and log_check != 'length', 'S5 ended in the same term as the others,
          but one entry short.', '')} So S5 won without the committed entry, and overwrote it.
      - need: A term never has two leaders.
        cases: [election=split, election=restart]
        always: winners <= 1
        headline: S1 and S5 both lead term 2.
        reply: >-
          S5 could only reach S4, so two votes were a majority of those that answered, while S1 won on the other side.
          No one voted twice, but the two groups didn't overlap.
      - need: When the leader crashes, another takes over.
        cases: [election=longer-log, election=shorter-log]
        always: winners = 1
        headline: S1 is down, so no one can get five votes.
        reply: You hold an election because a server is down, and that server can't vote. No one will ever win.
    lesson: >-
      A committed entry is on three of five servers, so any three voters include one that has it. That voter refuses a
      log that's behind its own, by last term and then by length. With one vote each, only one candidate gets three.
    harder:
      situation: >-
        Slow disks are dragging out elections in your five-server Raft cluster. Each server votes once per term, and
        refuses a candidate whose log is behind its own. It keeps its term and log on disk. A teammate would keep votes
        in memory, since a vote only matters for a second or so. Servers crash and restart quickly, and the network can
        split.
      ask: What does a server save to disk before it answers a candidate, and how many votes win?
      controls:
        A server saves:
          Nothing more than its term and log: vote-storage=memory
          Its vote, too: vote-storage=disk
        A candidate needs:
          All five votes: win-with=all
          Three votes: win-with=majority
          A majority of the servers that answer: win-with=reachable
      require:
        - need: A term never has two leaders.
          cases: [election=split, election=restart]
          always: winners <= 1
          headline: S1 and S5 both lead term 2.
          reply: >-
            {if(election = 'split', 'The network split, and each candidate won a majority of the servers that it could
            reach. Only majorities of all five have to overlap.', '')}{if(election != 'split', 'S3 voted for S1,
            restarted, and voted for S5 in the same term. A quick restart is exactly what lets it vote twice.', '')}
        - need: When the leader crashes, another takes over.
          cases: [election=longer-log, election=shorter-log]
          always: winners = 1
          headline: S1 is down, so no one can get five votes.
          reply: You hold an election because a server is down, and that server can't vote. No one will ever win.
      lesson: >-
        Two majorities may share only one server, so one forgotten vote is enough for two leaders. A vote has to be on
        disk before it's sent.

namespace Interview.Questions.Tests;

/// <summary>Valid files that tests use as is or with one error introduced.</summary>
public static class Samples
{
    public const string SingleChoice = """
        ---
        id: replication/overlap
        title: What W+R>N guarantees
        kind: single-choice
        topic: replication/quorum
        level: 3
        tags: [quorum]
        sources: [gifford-1979]
        ---

        What do both sets share?

        - [x] At least one replica.
        - [ ] Possibly nothing.
          > Misconception: sets can miss. With `W + R > N` they cannot.
        - [ ] Every replica.

          > Misconception: a quorum is every replica.
          > It is any set that is large enough.

        ## Why

        Two sets of two out of three share one.

        """;

    /// <summary>A mock interview in 25 minutes.</summary>
    public const string Mock = """
        ---
        title: Walk me through a lost read
        summary: One replica confirms a write, and another one answers.
        also: [stale reads]
        rank: 2
        kind: round
        topics: [replication/quorum]
        ---

        A client writes, and the next one reads the old value.

        ## Clarify

        - How many replicas are there?
          > Three of them.

        ## Answer

        ```flow
        Client -> S1 -> S2: a write
        ```

        ## Follow-ups

        ### "Why not wait for all three?"

        It would be safe.

        - **Mid-level:** Says that it's slow.
        - **Senior:** Sees that one crash stops every write.
        - **Staff:** Asks what a read may miss.

        Most wait for two.

        ## What if

        ### "One replica confirms, and one answers."

        `quorum` `fact: overlap=0`

        The read can miss the write.

        Wait for two, and [both sets meet](/scenarios/quorum?w=2&r=2 "fact: overlap=1; works=both").

        ## Rubric

        - Clarify
          - Asks for the replicas.
        - Answer
          - Draws the write.
        - Follow-ups
          - Weighs speed.
        - What if
          - Waits for two.

        ## Red flags

        - "One is enough."

        ## Sources

        - D. K. Gifford, 1979.

        """;

    public const string MultipleChoice = """
        ---
        id: replication/several
        title: Which pairs meet
        kind: multiple-choice
        topic: replication/quorum
        level: 2
        sources:
          - gifford-1979, section 2
        ---

        Which pairs meet with N = 3?

        - [x] W = 2, R = 2
        - [ ] W = 1, R = 1
          > Misconception: any two sets meet. One of three and another of three need not.
        - [x] W = 3, R = 1
        - [ ] W = 1, R = 2
          > Misconception: a majority on one side suffices. The sum has to exceed N.

        ## Why

        W + R has to exceed N.

        """;

    public const string TrueFalse = """
        ---
        id: replication/claim
        title: Overlap and order
        kind: true-false
        topic: replication/quorum
        level: 2
        sources: [gifford-1979]
        answer: false
        ---

        Overlapping quorums alone make reads linearizable.

        > Misconception: overlap is linearizability. While a write is under way, two readers may disagree.

        ## Why

        The second reader may meet fewer copies than the first.

        """;

    public const string Numeric = """
        ---
        id: replication/number
        title: How long a lock holds
        kind: numeric
        topic: replication/quorum
        level: 4
        sources: [gifford-1979]
        answer: 9.778 s
        tolerance: 0.001 s
        mistakes:
          - value: 9.88 s
            misconception: clocks agree
            feedback: The **drift** has to be taken off too.
        ---

        How long is the lock valid?

        ## Why

        10 s - 0.12 s - (0.1 s + 0.002 s) = 9.778 s.

        """;

    public const string Quiz = """
        ---
        slug: first
        title: A first quiz
        minutes: 10
        sections:
          - name: A
            title: Quorums
            questions:
              - replication/overlap
              - replication/several
        ---

        Two questions.

        """;

    /// <summary>Parses a question that must be valid.</summary>
    public static Question Read(string text)
    {
        var id = text.Split('\n').Single(line => line.StartsWith("id: ", StringComparison.Ordinal))["id: ".Length..];
        using var folder = new ContentFolder();
        var bank = folder.Write($"questions/{id}.md", text).Load();
        Assert.Empty(bank.Faults);
        return bank.Find(id)!;
    }

    /// <summary>Returns a sample's errors after replacing one substring.</summary>
    public static IEnumerable<Fault> FaultsOf(string sample, string id, string good, string bad)
    {
        Assert.Contains(good, sample, StringComparison.Ordinal);
        using var folder = new ContentFolder();
        var bank = folder.Write($"questions/{id}.md", sample.Replace(good, bad, StringComparison.Ordinal)).Load();
        return bank.Faults;
    }
}

using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Tests;

/// <summary>Small valid drills that tests use as is or with one error introduced.</summary>
public static class DrillSamples
{
    public const string Id = "replication/drill";

    public const string Schedule = """
        kind: schedule
        scenario: lost-update
        breaks: value-is-acknowledged
        """;

    public const string Budget = """
        kind: schedule
        scenario: two-phase-commit
        breaks: nobody-waits
        budget: { crash: 1 }
        """;

    public const string Settable = """
        kind: schedule
        scenario: lease-and-fence?pause=5
        breaks: tokens-in-order
        may-set: [pause]
        """;

    public const string Claim = """
        kind: claim
        scenario: lost-update
        claims: value-is-acknowledged
        """;

    public const string Fix = """
        kind: fix
        scenario: lease-and-fence?pause=15
        fixes:
          - { set: "renewal=on", label: "Renew the lease" }
          - { set: "fencing=on", label: "Check the `token`" }
          - { set: "announce=on", label: "Announce it" }
        keeps: [tokens-in-order]
        still: { b-writes: "<= 12" }
        """;

    public const string Predict = """
        kind: predict
        scenario: lost-update?clients=3
        ask: right
        """;

    public const string History = """
        kind: history
        asks: consistency
        """;

    public const string Block = """
        ```history
        A 0..100 write x 1
        B 10..30 read x -> 1
        C 40..60 read x -> 0
        ```
        """;

    /// <summary>The file of a drill.</summary>
    public static string File(string keys, string prompt = "What is asked?") => $"""
        ---
        id: {Id}
        title: A drill
        topic: replication/quorum
        level: 3
        sources: [gifford-1979]
        {keys}
        ---

        {prompt}

        ## Why

        The simulator says so.
        """;

    public static TQuestion Read<TQuestion>(string keys, string prompt = "What is asked?")
        where TQuestion : Question => Assert.IsType<TQuestion>(Samples.Read(File(keys, prompt)));

    /// <summary>The text of a run.</summary>
    public static string Run(string scenario, string settings, params ushort[] choices) =>
        RunLink.Write(new RunId(scenario, ScenarioCatalog.Find(scenario)!.Version, settings, 1, [.. choices]));

    /// <summary>The text of a run of two clients that read and write.</summary>
    public static string LostUpdate(params ushort[] choices) =>
        Run("lost-update", "clients=2&steps=2&style=read-then-write&view=one-schedule&isolation=default", choices);

    public static string Lease(int pause) => Run("lease-and-fence", string.Create(
        CultureInfo.InvariantCulture,
        $"ttl=10&pause-start=2&pause={pause}&renewal=off&fencing=off&announce=off&precaution=none&crash=off"));
}

using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>
/// Builds the trace of the first lockstep rounds. It shows at most four writers, and notes any others.
/// </summary>
internal static class VersionCheckTrace
{
    private const int MaxShownWriters = 4;

    public static Trace Build(LockstepRounds rounds, int thinkMs)
    {
        var shown = Math.Min(rounds.Writers, MaxShownWriters);
        var store = shown;
        var trace = new TraceBuilder(
        [
            .. Enumerable.Range(1, shown).Select(i => new Lane(GetWriterName(i), "writer")),
            new Lane("store", "row with a version"),
        ]);
        if (rounds.Writers > shown)
        {
            trace.AtMicroseconds = 0;
            trace.Add(
                store, TraceEventKind.Local,
                Invariant($"{shown} of {rounds.Writers} writers are shown; the others try in the same rounds."));
        }

        var shownRounds = Math.Min(shown, rounds.Rounds ?? shown);
        for (var round = 0; round < shownRounds; round++)
        {
            var firstUnfinished = Math.Min(round, rounds.Successes);
            var readsVersion = rounds.ReadsAgain || round == 0;
            trace.AtMicroseconds = round * thinkMs * 1000L;
            for (var writer = firstUnfinished; readsVersion && writer < shown; writer++)
            {
                Read(trace, writer, round);
            }

            trace.AtMicroseconds = (round + 1) * thinkMs * 1000L;
            var version = rounds.ReadsAgain ? round : 0;
            for (var writer = firstUnfinished; writer < shown; writer++)
            {
                Attempt(trace, store, writer, version, matches: readsVersion && writer == firstUnfinished);
            }
        }

        // Account for the time of the rounds that aren't shown.
        trace.AtMicroseconds = Math.Max(trace.AtMicroseconds ?? 0, (rounds.Rounds ?? 0) * thinkMs * 1000L);
        End(trace, store, rounds);
        return trace.Build();
    }

    private static void Read(TraceBuilder trace, int writer, int round)
    {
        var version = round.ToString(CultureInfo.InvariantCulture);
        trace.Add(
            writer, TraceEventKind.Local, $"{GetWriterName(writer + 1)} reads version {version}.",
            new StateChange("version", version));
    }

    private static void Attempt(TraceBuilder trace, int store, int writer, int version, bool matches)
    {
        var name = GetWriterName(writer + 1);
        var expected = version.ToString(CultureInfo.InvariantCulture);
        var next = (version + 1).ToString(CultureInfo.InvariantCulture);
        var sent = trace.Add(writer, TraceEventKind.Send, $"{name} writes where the version is {expected}.");
        if (matches)
        {
            trace.Receive(
                store, sent, $"Version {expected} matches: {name}'s value is stored.",
                new StateChange("version", next));
        }
        else
        {
            trace.Receive(store, sent, $"The version is past {expected}: {name} changes 0 rows.");
        }
    }

    private static void End(TraceBuilder trace, int store, LockstepRounds rounds)
    {
        var failed = rounds.Writers - rounds.Successes;
        if (failed > 0)
        {
            trace.Add(store, TraceEventKind.Violation, DescribeFailures(rounds, failed));
        }
        else
        {
            trace.Add(
                store, TraceEventKind.Local,
                Invariant($"After {rounds.Rounds} rounds all {rounds.Writers} changes are stored."));
        }
    }

    private static string DescribeFailures(LockstepRounds rounds, int failed)
    {
        if (rounds.Rounds is null)
        {
            var resend = failed == 1 ? "resends" : "resend";
            return Invariant($"{failed} of {rounds.Writers} writers {resend} a version that will never match.");
        }

        var have = failed == 1 ? "has" : "have";
        return Invariant($"{failed} of {rounds.Writers} writers {have} given up without storing a change.");
    }

    private static string GetWriterName(int number) => Invariant($"W{number}");

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>
/// Builds the trace of the first lockstep rounds. It shows at most four writers, and notes any others.
/// </summary>
internal static class VersionCheckTrace
{
    private const int Shown = 4;

    public static Trace Build(LockstepRounds rounds, int thinkMs)
    {
        var shown = Math.Min(rounds.Writers, Shown);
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

        for (var round = 0; round < Math.Min(shown, rounds.Rounds ?? shown); round++)
        {
            var first = Math.Min(round, rounds.Successes);
            trace.AtMicroseconds = round * thinkMs * 1000L;
            for (var writer = first; writer < shown && (rounds.ReadsAgain || round == 0); writer++)
            {
                Read(trace, writer, round);
            }

            trace.AtMicroseconds = (round + 1) * thinkMs * 1000L;
            for (var writer = first; writer < shown; writer++)
            {
                var matches = writer == first && (rounds.ReadsAgain || round == 0);
                Attempt(trace, store, writer, rounds.ReadsAgain ? round : 0, matches);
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
        var old = version.ToString(CultureInfo.InvariantCulture);
        var next = (version + 1).ToString(CultureInfo.InvariantCulture);
        var sent = trace.Add(writer, TraceEventKind.Send, $"{name} writes where the version is {old}.");
        if (matches)
        {
            trace.Receive(
                store, sent, $"Version {old} matches: {name}'s value is stored.", new StateChange("version", next));
        }
        else
        {
            trace.Receive(store, sent, $"The version is past {old}: {name} changes 0 rows.");
        }
    }

    private static void End(TraceBuilder trace, int store, LockstepRounds rounds)
    {
        var left = rounds.Writers - rounds.Successes;
        if (left > 0)
        {
            var (resend, have) = left == 1 ? ("resends", "has") : ("resend", "have");
            trace.Add(
                store, TraceEventKind.Violation,
                rounds.Rounds is null
                    ? Invariant($"{left} of {rounds.Writers} writers {resend} a version that never comes back.")
                    : Invariant($"{left} of {rounds.Writers} writers {have} given up without storing a change."));
        }
        else
        {
            trace.Add(
                store, TraceEventKind.Local,
                Invariant($"After {rounds.Rounds} rounds all {rounds.Writers} changes are stored."));
        }
    }

    private static string GetWriterName(int number) => Invariant($"W{number}");

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

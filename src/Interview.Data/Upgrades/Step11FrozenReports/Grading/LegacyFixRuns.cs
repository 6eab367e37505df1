using Interview.Mocks.Rounds;
using Interview.Mocks.Runs;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Judges the fixes in rounds up to data format 3, which had no fix options.</summary>
internal static class LegacyFixRuns
{
    /// <summary>Whether the candidate fixed what a drill broke, or null if there was nothing to fix.</summary>
    public static bool? IsFixed(OldRound round, MockPlace place)
    {
        if (!round.Session.Has(MockEventKind.Answered, place))
        {
            return null;
        }

        var original = DrillFixAttempt.Of(round.Mock, place);
        if (original is null || SatisfiesInvariant(round, original))
        {
            return null;
        }

        var attempts = DrillFixAttempt.ListAttempts(round.Mock, round.Session, place);
        if (attempts.Any(attempt => SatisfiesInvariant(round, attempt)))
        {
            return true;
        }

        // The interviewer ran a typed fix that it recognized.
        var fixes = round.Keys.ListFixes(place.Number);
        return round.GetLines(OldCueKind.Holds).Any(line =>
            line.Cue!.Number == place.Number && fixes.ElementAtOrDefault(line.Cue.Option) is { HasRun: true });
    }

    private static bool SatisfiesInvariant(OldRound round, DrillFixAttempt attempt) =>
        DrillChecks.Holds(round.Current.Bank, attempt.Scenario, attempt.Settings);
}

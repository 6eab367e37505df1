using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Judges the fixes in sessions up to data format 3, which had no fix options.</summary>
internal static class LegacyFixRuns
{
    /// <summary>Whether the candidate fixed what a drill broke, or null if there was nothing to fix.</summary>
    public static bool? IsFixed(OldMock oldMock, MockPlace place)
    {
        if (!oldMock.Session.WasAnswered(place))
        {
            return null;
        }

        var original = DrillFixAttempt.Of(oldMock.Mock, place);
        if (original is null || SatisfiesInvariant(oldMock, original))
        {
            return null;
        }

        var attempts = DrillFixAttempt.ListAttempts(oldMock.Mock, oldMock.Events, place);
        if (attempts.Any(attempt => SatisfiesInvariant(oldMock, attempt)))
        {
            return true;
        }

        // The interviewer ran a typed fix that it recognized.
        var fixes = oldMock.Keys.ListFixes(place.Number);
        return oldMock.GetLines(OldCueKind.Holds).Any(line =>
            line.Cue!.Number == place.Number && fixes.ElementAtOrDefault(line.Cue.Option) is { HasRun: true });
    }

    private static bool SatisfiesInvariant(OldMock oldMock, DrillFixAttempt attempt) =>
        DrillChecks.Holds(oldMock.Current.Bank, attempt.Scenario, attempt.Settings);
}

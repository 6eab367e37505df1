using System.Globalization;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Runs;

/// <summary>Finds and judges the fixes in rounds from data format 3, which had no fix options.</summary>
internal sealed class LegacyFixRuns(QuestionBank bank, SituationRunCache runs)
{
    /// <summary>The run of the fix that the interviewer tried in a line, or null if it tried none.</summary>
    public (int Drill, string Run)? FindFixRun(MockInterview mock, Cue cue)
    {
        if (cue is not { Move: CueKind.Holds, Subjects: [_, var fix] }
            || !int.TryParse(fix, CultureInfo.InvariantCulture, out var index))
        {
            return null;
        }

        var drill = bank.Scripts.GetScript(mock).Drills.ElementAtOrDefault(cue.Number);
        var run = drill?.LegacyFixes.ElementAtOrDefault(index)?.Run;
        return run is null ? null : (cue.Number, run);
    }

    /// <summary>Whether the candidate fixed what a drill broke, or null if there was nothing to fix.</summary>
    public bool? IsFixed(MockInterview mock, MockSession session, MockPlace place)
    {
        if (!session.Has(MockEventKind.Answered, place))
        {
            return null;
        }

        var original = DrillFixAttempt.Of(mock, place);
        if (original is null || SatisfiesInvariant(original))
        {
            return null;
        }

        if (DrillFixAttempt.ListAttempts(mock, session, place).Any(SatisfiesInvariant))
        {
            return true;
        }

        return session.Events
            .Where(mockEvent => mockEvent.Kind == MockEventKind.Remarked)
            .Any(remark => FindFixRun(mock, Cue.Parse(remark.Text).Cue)?.Drill == place.Number);
    }

    private bool SatisfiesInvariant(DrillFixAttempt repair)
    {
        if (RunUrlParser.Parse(repair.Run) is not (var scenario, var settings))
        {
            return false;
        }

        var story = bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
        return StagedRun.Build(scenario, story, settings, runs.GetRun(scenario, settings)).Situation.IsKept == true;
    }
}

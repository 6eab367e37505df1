using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Simulation.Scenarios;

namespace Interview.Data.Upgrades.FrozenReports;

/// <summary>
/// Writes a session's conversation as its room showed it, with the fixes and claims that were chosen.
/// </summary>
internal sealed class TranscriptSections(OldMock oldMock)
{
    public IEnumerable<FrozenSection> List() =>
        from line in oldMock.Lines.Concat(ListClaims()).OrderBy(line => line.Number)
        let words = line.Event.Kind == MockEventKind.Repaired ? DescribeFix(line.Event) : line.Words
        where words.Length > 0
        let speaker = line.IsCandidates ? MockRole.Candidate : MockRole.Interviewer
        group new FrozenLine($"{speaker}, {(int)line.At.TotalMinutes}:{line.At.Seconds:00}", words) by line.Stage
        into stage
        select new FrozenSection($"Conversation: {oldMock.Mock.Stages[stage.Key].Title}", Score: "", [.. stage]);

    private IEnumerable<OldLine> ListClaims()
    {
        foreach (var claimed in oldMock.Events.Where(mockEvent => mockEvent.Kind == MockEventKind.Claimed))
        {
            if (MockEventFormat.Parse(claimed) is not ClaimTested tested
                || DesignClaimResult.Find(oldMock.Current.Bank, tested) is not { } result)
            {
                continue;
            }

            var settings = Describe(result.Claim.Scenario, result.Claim.Claimed, result.Design);
            var outcome = result.Run is null ? "No run broke this claim." : "This claim broke.";
            var before = oldMock.Lines.Last(line => line.Number < claimed.Number);
            var words = $"{result.Claim.Says}\n{settings}\n{outcome}";
            yield return new OldLine(claimed, before.At, before.Stage, words, Cue: null);
        }
    }

    private string DescribeFix(StoredMockEvent repaired)
    {
        if (MockEventFormat.Parse(repaired) is FixChosen chosen && FixChoice.Find(oldMock.Script, chosen) is { } choice)
        {
            return $"{choice.Text}. ({choice.Outcome})";
        }

        return DrillFixAttempt.Parse(oldMock.Mock, repaired.Text) switch
        {
            null => "",
            { Changed.IsEmpty: true } => "I'd leave it as it is.",
            var attempt => $"I'd change this:\n{Describe(attempt.Scenario, attempt.Changed, attempt.Settings)}",
        };
    }

    private string Describe(IScenario scenario, IEnumerable<Parameter> parameters, Settings settings)
    {
        var words = oldMock.Current.Bank.WordsOf(scenario);
        return string.Join(
            '\n', parameters.Select(parameter => words.Describe(parameter, settings.Text(parameter.Name))));
    }
}

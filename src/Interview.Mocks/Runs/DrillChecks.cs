using Interview.Playback.Narrators;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using Interview.Simulation.Scenarios;

namespace Interview.Mocks.Runs;

/// <summary>Proves each drill's prediction and the outcome of each fix, as its widget shows it.</summary>
public static class DrillChecks
{
    public static IEnumerable<Fault> FindFaults(QuestionBank bank) =>
        from mock in bank.Mocks.AsParallel().AsOrdered()
        from drill in bank.Scripts.GetScript(mock).Drills
        let path = MockSource.ScriptPath(mock.Slug)
        from fault in CheckPredictions(bank, path, drill).Concat(CheckClaims(bank, path, drill))
        select fault;

    /// <summary>Whether the stage shows a run with these settings as keeping its promise.</summary>
    public static bool Holds(QuestionBank bank, IScenario scenario, Settings settings)
    {
        var story = bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
        var run = scenario.Run(settings, SituationRunCache.Seed);
        return StagedRun.Build(scenario, story, settings, run).Situation.IsKept == true;
    }

    private static IEnumerable<Fault> CheckPredictions(QuestionBank bank, string path, MockDrill drill) =>
        from prediction in drill.Predictions
        let problem = CheckPrediction(bank, drill, prediction)
        where problem is not null
        select new Fault(path, prediction.Line, problem, "Correct the key, its answer, or its headline.");

    private static string? CheckPrediction(QuestionBank bank, MockDrill drill, DrillPrediction prediction)
    {
        // An invalid link is reported where it's read.
        if (ScenarioLink.GetRun(prediction.Run) is not { } run)
        {
            return null;
        }

        var proof = new PredictionProof(prediction, run);
        try
        {
            // The widget would hide an invalid formula from the candidate.
            _ = proof.FormatHeadline();
            var frame = new RunWidgetFactory(bank, new SituationRunCache()).Create(prediction, drill)!.Frame;
            return proof.FindProblem(string.Concat(frame.Sentence.Select(span => span.Text)));
        }
        catch (FormatException invalid)
        {
            return $"The run isn't valid: {invalid.Message}";
        }
    }

    private static IEnumerable<Fault> CheckClaims(QuestionBank bank, string path, MockDrill drill) =>
        from claim in drill.Claims
        from problem in CheckFacts(claim).Append(CheckOutcome(bank, drill, claim))
        where problem is not null
        select new Fault(path, claim.Line, problem, "Correct the script or its settings.");

    private static IEnumerable<string> CheckFacts(RunClaim claim) =>
        string.IsNullOrEmpty(claim.Facts) ? [] : MockChecks.CheckFacts(claim.Run, claim.Facts);

    private static string? CheckOutcome(QuestionBank bank, MockDrill drill, RunClaim claim)
    {
        if (claim.Holds is null || RunUrlParser.Parse(claim.Run) is not (var scenario, var settings))
        {
            return null;
        }

        var story = bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
        var narrator = Narrator.Create(story, settings, scenario.Run(settings, seed: 1), selection: "");
        var outcome = narrator.Verdict.Holds ? narrator.Summarize().Outcome : DesignOutcome.Breaks;
        if (RunComparer.LookTheSame(claim.Run, drill.Run))
        {
            return "This fix's run looks the same as the drill's. Omit settings that don't model the fix.";
        }

        var holds = claim.Holds.Value;
        return outcome switch
        {
            DesignOutcome.Holds when !holds => $"The script says that this fix fails, but {claim.Run} holds.",
            DesignOutcome.Breaks when holds => $"The script says that this fix holds, but {claim.Run} fails.",
            DesignOutcome.Unavailable when claim.Facts is null =>
                $"{claim.Run} is safe but degraded, so the outcome needs a fact that supports it.",
            _ => null,
        };
    }
}

using System.Collections.Immutable;
using Interview.Mocks.Conversation;

namespace Interview.Mocks.Solo;

/// <summary>The steps of a solo round. They're stored at the start, which fixes the score's total.</summary>
/// <param name="IsRepeat">Whether the candidate had seen any of this mock's answers in an earlier round.</param>
internal sealed record SoloPlan(SoloMode Mode, ImmutableArray<SoloStep> Steps, bool IsRepeat)
{
    public static SoloPlan Create(Round round, SoloMode mode)
    {
        var steps = new List<SoloStep>();
        if (mode == SoloMode.Alone)
        {
            steps.AddRange(ListOwnSteps(round));
        }
        else if (mode == SoloMode.Assistant)
        {
            steps.AddRange(ListAssistantSteps(round));
        }

        var drills = mode == SoloMode.Drills ? Enumerable.Range(0, round.Script.Drills.Length) : PickDrills(round);
        steps.AddRange(drills.SelectMany(drill => ListDrillSteps(round, drill)));
        var isRepeat = !round.Session.OtherRounds.IsEmpty || steps.Exists(step => step.TimesSeen > 0);
        return new SoloPlan(mode, [.. steps], isRepeat);
    }

    public static IEnumerable<int> PickDives(Round round) =>
        RoundAgenda.ListDives(round).Take(ScaleToLength(round, round.Script.Dives.Length));

    /// <summary>Lists the steps before the drills, from the stage that the round has reached.</summary>
    private static IEnumerable<SoloStep> ListOwnSteps(Round round)
    {
        const int SecondStage = Round.ClarifyStage + 1;
        if (round.Stage == Round.ClarifyStage)
        {
            yield return new SoloStep(StepKind.Clarify);
        }

        if (round.Stage <= SecondStage)
        {
            var hasEstimates = round.Mock.IsDesign && !round.Script.Numbers.IsEmpty;
            yield return hasEstimates ? new(StepKind.Estimate) : new(StepKind.Answer, SecondStage);
        }

        if (round.Mock.IsDesign && round.Stage <= round.DesignStage)
        {
            yield return CreateDrawingStep(round);
            yield return new SoloStep(StepKind.Compare);
        }

        foreach (var dive in PickDives(round).Except(round.ListAsked(CueKind.Dive)))
        {
            yield return new SoloStep(StepKind.Dive, dive);
        }
    }

    private static IEnumerable<SoloStep> ListAssistantSteps(Round round)
    {
        yield return new SoloStep(StepKind.Brief);
        if (round.Mock.IsDesign)
        {
            yield return CreateDrawingStep(round);
            yield return new SoloStep(StepKind.Chat);
        }
    }

    private static SoloStep CreateDrawingStep(Round round) =>
        new(round.HasDesignRuns ? StepKind.Design : StepKind.Sketch);

    /// <summary>Picks the least seen drills, leaving out those that a deep dive has answered by then.</summary>
    private static IEnumerable<int> PickDrills(Round round)
    {
        var drills = round.Script.Drills;
        return Enumerable.Range(0, drills.Length)
            .Where(drill => !PickDives(round).Any(dive => dive == drills[drill].Dive))
            .OrderBy(drill => RoundHistory.CountRoundsWith(round, drill))
            .Take(ScaleToLength(round, drills.Length))
            .Order();
    }

    private static List<SoloStep> ListDrillSteps(Round round, int index)
    {
        var drill = round.Script.Drills[index];
        var kinds = new List<StepKind>();
        if (!drill.Predictions.IsEmpty)
        {
            kinds.Add(StepKind.Prediction);
        }

        kinds.Add(drill.Options.Any(fix => fix.Holds) ? StepKind.Fix : StepKind.OpenDrill);
        var timesSeen = RoundHistory.CountRoundsWith(round, index);
        return kinds.ConvertAll(kind => new SoloStep(kind, index, timesSeen));
    }

    /// <summary>A study plan can give a mock less than its full time, so it asks fewer questions.</summary>
    private static int ScaleToLength(Round round, int count) =>
        Math.Max(1, (int)Math.Round((double)count * round.Session.Minutes / round.Mock.Minutes));
}

/// <summary>The member names are persisted.</summary>
internal enum SoloMode
{
    Alone,

    /// <summary>The candidate's own AI assistant asks the questions, apart from the run and the drills.</summary>
    Assistant,
    Drills,
}

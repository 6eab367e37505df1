using Interview.Mocks.Conversation;

namespace Interview.Mocks.Verdicts;

/// <summary>Something that the app checked, as opposed to what the candidate assessed.</summary>
/// <param name="Kind">What was tested.</param>
/// <param name="Subject">The drill, or the point of the rubric.</param>
/// <param name="IsPassed">Whether the candidate was right.</param>
/// <param name="Detail">The candidate's answer, and how it was checked.</param>
/// <param name="IsRepeat">Whether another round had shown the answer, so that it doesn't count.</param>
/// <param name="Topic">The topic to study after a miss, if any.</param>
public sealed record TestedAnswer(
    TestKind Kind, string Subject, bool IsPassed, string Detail, bool IsRepeat, string? Topic)
{
    internal const string NotAnswered = "Not answered.";

    /// <summary>Under the earlier rules, this many drills count even if they weren't asked.</summary>
    private const int EarlierMinDrills = 2;

    internal static IEnumerable<TestedAnswer> ListForDrills(Round round)
    {
        var thrown = round.ListAsked(CueKind.Curveball);
        var minimum = round.HasEarlierRules ? EarlierMinDrills : 0;
        var counted = thrown.Union(Enumerable.Range(0, round.Script.Drills.Length))
            .Take(Math.Max(thrown.Count, minimum));

        // Under the earlier rules, a skipped drill's prediction and fix count even if they weren't asked.
        var required = round.HasEarlierRules ? Math.Max(minimum, thrown.Count - 1) : 0;
        return counted.SelectMany((number, index) => ListForDrill(round, number, isRequired: index < required));
    }

    private static IEnumerable<TestedAnswer> ListForDrill(Round round, int number, bool isRequired)
    {
        var drill = round.Script.Drills[number];
        var title = round.GetDrill(number).Question.Trim('"');
        var topic = round.FindTopic(number)?.Slug;
        var isSeen = RoundHistory.GetTimesSeen(round, number) > 0;
        var unanswered = WasAsked(CueKind.Curveball) ? NotAnswered : "We didn't get to this one.";
        var prediction = RoundHistory.FindPrediction(round, number);
        if (prediction is not null && (isRequired || WasAsked(CueKind.Predict)))
        {
            var (ask, options, _) = prediction;
            var cue = round.GetLines(CueKind.Predicted).FirstOrDefault(line => line.Cue!.Number == number)?.Cue;

            // The right answer is always the first option.
            var detail = cue?.Option switch
            {
                0 => $"{ask} “{options[0]}”, as in the run.",
                > 0 => $"{ask} “{options[cue.Option]}”, but the run shows “{options[0]}”.",
                _ => unanswered,
            };
            var isRepeat = isSeen && RoundHistory.FindVariant(round, number) is null;
            yield return new(TestKind.Prediction, title, cue?.Option == 0, detail, isRepeat, topic);
        }

        if (!drill.Options.IsEmpty && (isRequired || WasAsked(CueKind.ChooseFix)))
        {
            var choice = FixChoice.ListForDrill(round, number).FirstOrDefault();
            var detail = choice is null ? unanswered : $"“{choice.Text}.” {choice.Outcome}";
            yield return new(TestKind.Fix, title, choice?.Option?.Holds == true, detail, isSeen, topic);
        }

        bool WasAsked(CueKind question) => round.HasCue(new Cue(question, number));
    }
}

/// <summary>What a test is about. The member names are persisted.</summary>
public enum TestKind
{
    /// <summary>A number from the sizing stage.</summary>
    Estimate,

    /// <summary>What a drill's run will show.</summary>
    Prediction,

    /// <summary>The first fix chosen for a drill.</summary>
    Fix,
}

using Interview.Mocks.Conversation;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Something that the app checked, as opposed to what the candidate assessed.</summary>
/// <param name="Kind">What was tested.</param>
/// <param name="Subject">The drill, or the point of the rubric.</param>
/// <param name="IsPassed">Whether the candidate was right.</param>
/// <param name="Detail">The candidate's answer, and how it was checked.</param>
/// <param name="IsRepeat">Whether another session had shown the answer, so that it doesn't count.</param>
/// <param name="Topic">The topic to study after a miss, if any.</param>
internal sealed record TestedAnswer(
    TestKind Kind, string Subject, bool IsPassed, string Detail, bool IsRepeat, string? Topic)
{
    public const string NotAnswered = "Not answered.";

    /// <summary>Under the earlier rules, this many drills count even if they weren't asked.</summary>
    private const int EarlierMinDrills = 2;

    public static IEnumerable<TestedAnswer> ListForDrills(OldMock oldMock)
    {
        var thrown = oldMock.ListAsked(OldCueKind.Curveball);
        var minimum = oldMock.HasEarlierRules ? EarlierMinDrills : 0;
        var counted = thrown.Union(Enumerable.Range(0, oldMock.Script.Drills.Length))
            .Take(Math.Max(thrown.Count, minimum));

        // Under the earlier rules, a skipped drill's prediction and fix count even if they weren't asked.
        var required = oldMock.HasEarlierRules ? Math.Max(minimum, thrown.Count - 1) : 0;
        return counted.SelectMany((number, index) => ListForDrill(oldMock, number, isRequired: index < required));
    }

    private static IEnumerable<TestedAnswer> ListForDrill(OldMock oldMock, int number, bool isRequired)
    {
        var drill = oldMock.Script.Drills[number];
        var title = oldMock.Current.GetDrill(number).Question.Trim('"');
        var topic = oldMock.Current.FindTopic(number)?.Slug;
        var isSeen = oldMock.GetTimesSeen(number) > 0;
        var unanswered = WasAsked(OldCueKind.Curveball) ? NotAnswered : "We didn't get to this one.";
        var prediction = oldMock.FindPrediction(number);
        if (prediction is not null && (isRequired || WasAsked(OldCueKind.Predict)))
        {
            var (ask, options, _) = prediction;
            var cue = oldMock.GetLines(OldCueKind.Predicted).FirstOrDefault(line => line.Cue!.Number == number)?.Cue;

            // The right answer is always the first option.
            var detail = cue?.Option switch
            {
                0 => $"{ask} “{options[0]}”, as in the run.",
                > 0 => $"{ask} “{options[cue.Option]}”, but the run shows “{options[0]}”.",
                _ => unanswered,
            };
            var isRepeat = isSeen && oldMock.FindVariant(number) is null;
            yield return new(TestKind.Prediction, title, cue?.Option == 0, detail, isRepeat, topic);
        }

        if (!drill.Options.IsEmpty && (isRequired || WasAsked(OldCueKind.ChooseFix)))
        {
            var choice = FixChoice.ListForDrill(oldMock.Current, number) is [var first, ..] ? first : null;
            var detail = choice is null ? unanswered : $"“{choice.Text}.” {choice.Outcome}";
            yield return new(TestKind.Fix, title, choice?.Option?.Holds == true, detail, isSeen, topic);
        }

        bool WasAsked(OldCueKind question) => oldMock.HasCue(new OldCue(question, number));
    }
}

/// <summary>What a test is about. The member names are persisted.</summary>
internal enum TestKind
{
    /// <summary>A number from the sizing stage.</summary>
    Estimate,

    /// <summary>What a drill's run will show.</summary>
    Prediction,

    /// <summary>The first fix chosen for a drill.</summary>
    Fix,
}

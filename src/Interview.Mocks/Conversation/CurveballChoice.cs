using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Conversation;

/// <summary>The options that the candidate can choose from right now: predictions or fixes.</summary>
/// <param name="Curveball">The curveball's index.</param>
/// <param name="Kind">What's being chosen.</param>
/// <param name="Options">The labels, shuffled for this round, with the opt-out choice last.</param>
internal sealed record CurveballChoice(int Curveball, ChoiceKind Kind, ImmutableArray<string> Options)
{
    public const string UnsureLabel = "I don't know";

    public static CurveballChoice? Find(Round round)
    {
        var cue = round.GetLines(CueKind.Curveball, CueKind.Predict, CueKind.Run, CueKind.ChooseFix)
            .LastOrDefault()?.Cue;
        if (cue is null || round.Script.Curveballs.ElementAtOrDefault(cue.Number) is not { } curveball)
        {
            return null;
        }

        var seed = round.Session.Id;
        if (cue.Move == CueKind.Predict && RoundHistory.FindPrediction(round, cue.Number) is { } prediction)
        {
            return new(cue.Number, ChoiceKind.Prediction, [.. Shuffle(seed, prediction.Options), UnsureLabel]);
        }

        // With a partner, the candidate answers aloud, so the options come with the run.
        var isOffered = round.Session.IsAlone
            ? cue.Move == CueKind.ChooseFix
            : round.Session.Has(MockEventKind.Answered, new MockPlace(round.LastStage, cue.Number));
        var tried = FixChoice.ListForCurveball(round, cue.Number).ConvertAll(choice => choice.Text);
        var untried = Shuffle(seed, curveball.Options.Select(fix => fix.Text).Except(tried, StringComparer.Ordinal));
        if (!isOffered || untried.IsEmpty)
        {
            return null;
        }

        if (tried.Count == 0)
        {
            return new(cue.Number, ChoiceKind.Fix, untried.Add(FixChoice.NoneLabel));
        }

        return new(cue.Number, ChoiceKind.AnotherFix, untried);
    }

    /// <summary>Records a choice. An option that's no longer offered, as in a stale tab, is ignored.</summary>
    public static NewMockEvent[] Choose(Round round, MockPlace place, string label)
    {
        var choice = Find(round);
        if (choice is null
            || place != new MockPlace(round.LastStage, choice.Curveball)
            || !choice.Options.Contains(label, StringComparer.Ordinal))
        {
            return [];
        }

        var curveball = round.Script.Curveballs[choice.Curveball];
        if (choice.Kind != ChoiceKind.Prediction)
        {
            return [FixChoice.CreateEvent(place, curveball.Options.ToList().FindIndex(fix => fix.Text == label))];
        }

        var options = RoundHistory.FindPrediction(round, place.Number)!.Options;
        var option = options.IndexOf(label, StringComparer.Ordinal);
        var cue = option < 0
            ? new Cue(CueKind.Predicted, place.Number)
            : new Cue(CueKind.Predicted, $"{place.Number}+{option}");
        var remark = cue.Say(DescribePrediction(label, correct: options[0]));
        if (RoundHistory.FindVariant(round, place.Number) is null)
        {
            return [remark, .. Curveballs.ShowRun(round, place.Number)];
        }

        var transition = new Cue(CueKind.Talk).Say("Now back to the original setup.");
        return [remark, transition, .. Curveballs.ShowRun(round, place.Number)];
    }

    public static string DescribePrediction(string label, string correct)
    {
        if (label == UnsureLabel)
        {
            return "Let's find out.";
        }

        return label == correct
            ? $"You predicted “{label}”, and the run agrees."
            : $"You predicted “{label}”, but the answer is “{correct}”.";
    }

    public static ImmutableArray<string> Shuffle(Guid seed, IEnumerable<string> labels) =>
        [.. labels.OrderBy(label => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed}{label}"))))];
}

internal enum ChoiceKind
{
    Prediction,
    Fix,

    /// <summary>A fix after the first, which runs but doesn't count.</summary>
    AnotherFix,
}

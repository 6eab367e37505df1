using System.Collections.Immutable;

namespace Interview.Questions.Scripts.Matching;

/// <summary>A question with the answers that it should get: an example to learn from, or a test.</summary>
/// <param name="Line">Its line in the file.</param>
/// <param name="Mock">The slug of the mock.</param>
/// <param name="Question">What the candidate says.</param>
/// <param name="Expected">An id, <c>none</c>, <c>a+b</c> for both, or <c>a/b</c> for either, the better first.</param>
public sealed record LabeledQuestion(int Line, string Mock, string Question, string Expected)
{
    /// <summary>The label for a question that matches no intent.</summary>
    internal const string None = "none";

    /// <summary>The acceptable responses, each as a set of intent IDs.</summary>
    public ImmutableArray<string[]> Ways =>
        [.. Expected.Split('/').Select(way => way.Split('+', StringSplitOptions.TrimEntries))];

    /// <summary>The ids that a script doesn't have.</summary>
    public IEnumerable<string> UnknownTo(MockScript script) =>
        Ways.SelectMany(way => way).Where(id => id != None && script.Find(id) is null);

    /// <summary>Compares the recognized intents with the expected ones.</summary>
    public MatcherOutcome OutcomeOf(Understanding understood)
    {
        var answers = understood.Answers.Select(intent => intent.Id).ToHashSet(StringComparer.Ordinal);
        var ways = Ways.Select(way => way.Except([None], StringComparer.Ordinal).ToList()).ToList();
        var acceptableIds = ways.SelectMany(way => way).ToHashSet(StringComparer.Ordinal);
        if (!answers.IsSubsetOf(acceptableIds))
        {
            return MatcherOutcome.Wrong;
        }

        if (ways.Exists(way => answers.IsSupersetOf(way) && (way.Count > 0 || understood.Offers.IsEmpty)))
        {
            return MatcherOutcome.Right;
        }

        if (understood.Offers.IsEmpty)
        {
            return MatcherOutcome.None;
        }

        if (understood.Offers.Any(offer => acceptableIds.Contains(offer.Id)))
        {
            return MatcherOutcome.Offered;
        }

        return MatcherOutcome.Asked;
    }
}

/// <summary>The result of testing the matcher on a labeled question.</summary>
public enum MatcherOutcome
{
    /// <summary>It got its answer, or none if none fits.</summary>
    Right,

    /// <summary>The matcher asked for clarification and offered the correct intent.</summary>
    Offered,

    /// <summary>The matcher asked for clarification without offering the correct intent.</summary>
    Asked,

    /// <summary>It, or a part of it, wasn't understood.</summary>
    None,

    /// <summary>It got another question's answer.</summary>
    Wrong,
}

using System.Text.RegularExpressions;
using Interview.Exchange.OwnMarkdown;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Ideas;
using Interview.Questions.Kinds.Drills;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Keeps a run in a team's question only while it decides the key.</summary>
internal static partial class CopiedRuns
{
    [GeneratedRegex(
        @"^ +```run *\n(.*\n)*? *``` *(\n|\z)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex OptionRunBlock { get; }

    [GeneratedRegex(
        @"\d+|\b(two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen"
            + @"|(twen|thir|for|fif|six|seven|eigh|nine)ty|half|twice|hundred|thousand|million|billion)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Number { get; }

    /// <summary>Returns the text of a public question's copy, without an ID.</summary>
    public static string Copy(Question original)
    {
        var (keys, body) = FrontMatter.Split(original.Source);
        keys?.Set("id", "");
        keys?.Set("retired", "");

        // The form doesn't show these, so they would outlast a new prompt or topic.
        foreach (var key in IdeaKeys.Keys)
        {
            keys?.Set(key, "");
        }

        var text = $"{keys}{body}";

        // A drill has no written key, because its run computes it.
        return original is DrillQuestion || KeyProof.AgreesWithRun(original) ? text : Remove(text);
    }

    public static bool HasRun(string text) => FrontMatter.Split(text).Keys?.Get("run").Length > 0;

    public static string Remove(string text)
    {
        var (keys, body) = FrontMatter.Split(text);
        keys?.Set("run", "");
        return $"{keys}{OptionRunBlock.Replace(body, "")}";
    }

    /// <summary>A run doesn't read the text, so it would still agree with a question about something else.</summary>
    public static bool DescribesSameSystem(QuestionForm before, QuestionForm after) =>
        before.Kind == after.Kind
        && ListNumbers(before).SequenceEqual(ListNumbers(after), StringComparer.OrdinalIgnoreCase)
        && !after.Options.Any(IsRewritten);

    /// <summary>Determines whether the run says as much about the key after an edit as it did before.</summary>
    public static bool StillDecides(Question before, Question after) =>
        KeyProof.AgreesWithRun(after) || (!KeyProof.IsRefuted(after) && !KeyProof.AgreesWithRun(before));

    /// <summary>Determines whether an edit changed a number in the prompt, but not the answer.</summary>
    public static bool MayOutdateKey(Question before, Question after) =>
        after is { HasAnswer: true, Family: null }
        && before.RightAnswer.Plain == after.RightAnswer.Plain
        && !ListNumbers(before.Prompt.Plain)
            .SequenceEqual(ListNumbers(after.Prompt.Plain), StringComparer.OrdinalIgnoreCase);

    private static IEnumerable<string> ListNumbers(string text) => Number.Matches(text).Select(match => match.Value);

    private static IEnumerable<string> ListNumbers(QuestionForm form) =>
        form.Options.Select(option => option.Text).Prepend(form.Prompt).SelectMany(ListNumbers);

    private static bool IsRewritten(QuestionFormRow option)
    {
        var words = option.LoadedText.Split();
        var kept = option.Text.Split().ToHashSet(StringComparer.OrdinalIgnoreCase);
        return 2 * words.Count(kept.Contains) < words.Length;
    }
}

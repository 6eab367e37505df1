using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Interview.Mocks.Conversation;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Solo;

/// <summary>The strong design or answer that follows a round.</summary>
internal static partial class WorkedAnswer
{
    // A layout is kept for as long as its diagram, so each mock has to yield the same object every time.
    private static readonly ConditionalWeakTable<MockInterview, MockDiagram> Diagrams = [];

    [GeneratedRegex("<li>\\s*(?:<p>)?<strong>(?<step>.*?)</strong>", RegexOptions.Singleline, 1000)]
    private static partial Regex BoldStep { get; }

    /// <summary>The mock's diagram, without what its drills break.</summary>
    public static MockDiagram GetDiagram(Round round) => Diagrams.GetValue(round.Mock, _ => Trim(round));

    /// <summary>The HTML of the bold words that start the steps of an explanation. May be empty.</summary>
    public static List<string> ListSteps(Round round) =>
    [
        .. round.Mock.Stages[round.DesignStage].Text.OfType<TextPart>()
            .SelectMany(part => BoldStep.Matches(part.Text.Html))
            .Select(match => match.Groups["step"].Value),
    ];

    private static MockDiagram Trim(Round round)
    {
        var whole = round.Mock.Diagram;
        var kept = whole.Parts.Where(part => part.Mentions.Any(IsShown)).ToList();
        var parts = kept.Select(part => part with { Mentions = [.. part.Mentions.Where(IsShown)] });
        var arrows = whole.Arrows.Where(arrow => arrow.Mentions.Any(IsShown)).Select(arrow => arrow with
        {
            From = kept.IndexOf(whole.Parts[arrow.From]),
            To = kept.IndexOf(whole.Parts[arrow.To]),
            Mentions = [.. arrow.Mentions.Where(IsShown)],
        });
        return whole with { Parts = [.. parts], Arrows = [.. arrows] };

        bool IsShown(DiagramMention mention) => whole.Steps[mention.Step].Stage < round.LastStage;
    }
}

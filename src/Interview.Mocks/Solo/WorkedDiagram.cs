using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Interview.Mocks.Conversation;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Solo;

/// <summary>A mock's diagram up to its design stage. What the later stages add would answer their questions.</summary>
/// <param name="Marked">The indexes of the parts that a drill is about.</param>
internal sealed record WorkedDiagram(MockDiagram Diagram, ImmutableArray<int> Marked)
{
    // A layout is kept for as long as its diagram, so each mock has to yield the same two objects every time.
    private static readonly ConditionalWeakTable<MockInterview, MockDiagram> WithNotes = [];
    private static readonly ConditionalWeakTable<MockInterview, MockDiagram> WithoutNotes = [];

    public static WorkedDiagram Create(Round round) =>
        new(WithNotes.GetValue(round.Mock, _ => Trim(round, mention => mention)), Marked: []);

    /// <summary>Marks a drill's parts, and leaves out the notes, which may name its fix.</summary>
    public static WorkedDiagram Create(Round round, int drill)
    {
        var diagram = WithoutNotes.GetValue(round.Mock, _ => Trim(round, mention => mention with { Words = "" }));
        var broken = ListBrokenParts(round.Mock, drill);
        var marked = diagram.Parts.Index().Where(part => broken.Contains(part.Item.Name)).Select(part => part.Index);
        return new WorkedDiagram(diagram, [.. marked]);
    }

    /// <summary>The names of the parts that fail in a drill.</summary>
    public static List<string> ListBrokenParts(MockInterview mock, int drill)
    {
        return [.. mock.Diagram.Parts.Where(part => part.Mentions.Any(IsBrokenInDrill)).Select(part => part.Name)];

        bool IsBrokenInDrill(DiagramMention mention)
        {
            var step = mock.Diagram.Steps[mention.Step];
            return mention.IsBroken && step.Stage == mock.Stages.Length - 1 && step.Item == drill + 1;
        }
    }

    public string Describe() => string.Join(
        ", ", Diagram.Arrows.Select(arrow => $"{Diagram.Parts[arrow.From].Name} to {Diagram.Parts[arrow.To].Name}"));

    private static MockDiagram Trim(Round round, Func<DiagramMention, DiagramMention> map)
    {
        var whole = round.Mock.Diagram;
        var kept = whole.Parts.Where(part => part.Mentions.Any(IsShown)).ToList();
        var parts = kept.Select(part => part with { Mentions = [.. part.Mentions.Where(IsShown).Select(map)] });
        var arrows = whole.Arrows.Where(arrow => arrow.Mentions.Any(IsShown)).Select(arrow => arrow with
        {
            From = kept.IndexOf(whole.Parts[arrow.From]),
            To = kept.IndexOf(whole.Parts[arrow.To]),
            Mentions = [.. arrow.Mentions.Where(IsShown).Select(map)],
        });
        return whole with { Parts = [.. parts], Arrows = [.. arrows] };

        bool IsShown(DiagramMention mention) => whole.Steps[mention.Step].Stage <= round.DesignStage;
    }
}

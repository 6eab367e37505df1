using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds;

/// <summary>
/// The kind of a question that another assembly defines, such as the placeholder for an unreadable snapshot. It has no
/// files and no inputs.
/// </summary>
internal sealed class ExternalKind(string name) : FreeResponseKind<Question>
{
    public override string Name => name;

    public override string Label => name;

    public override QuestionGroup Group => QuestionGroup.None;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => [];

    /// <summary>It may stand for a question of any kind, so it gets the lowest threshold.</summary>
    public override double MinCorrectScore => 0.8;

    internal override Question? Read(QuestionFile file) => null;

    protected override int EstimateMinutes(Question question) => 2;

    protected override TypedInput? GetTypedInput(Question question) => null;
}

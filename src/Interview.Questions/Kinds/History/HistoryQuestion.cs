using System.Diagnostics.CodeAnalysis;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.History;

/// <summary>A history to classify. A classification that the checker confirms scores 1, and others 0.</summary>
/// <remarks>The canonical response is the classification's name, such as <c>write-skew</c>.</remarks>
public sealed record HistoryQuestion : DrillQuestion
{
    private const int MaxSubmittedLength = 40;

    [SetsRequiredMembers]
    internal HistoryQuestion(QuestionHead head, int line, HistoryDrill drill)
        : base(head, line)
    {
        Drill = drill;
    }

    /// <inheritdoc/>
    public override string Kind => HistoryKind.KindName;

    /// <inheritdoc/>
    public override string Sort => "Which is it";

    /// <summary>The history, its possible classifications, and the checker.</summary>
    public HistoryDrill Drill { get; }

    /// <inheritdoc/>
    public override int MaxTries => Math.Min(base.MaxTries, Drill.Words.Length - 1);

    /// <inheritdoc/>
    public override RichText RightAnswer => RichText.Of(string.Join(" or ", Drill.Finding.Right.Select(GetLabel)));

    /// <inheritdoc/>
    public override void Prepare() => _ = Drill.Finding;

    /// <summary>Determines whether a classification of the history is correct.</summary>
    /// <param name="word">The name of one of the drill's classifications.</param>
    internal bool IsRight(string word) => Drill.Finding.Right.Contains(word, StringComparer.Ordinal);

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var name = submitted.Length <= MaxSubmittedLength ? submitted.Trim().ToLowerInvariant() : "";
        if (!Drill.Words.Any(word => word.Name == name))
        {
            return Problem("Choose one of these.");
        }

        return new ResponseReading(name, Problem: null);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        RequireCanonical(response);
        return Grade.Of(IsRight(response) ? 1 : 0, Drill.Finding.Reasons);
    }

    /// <inheritdoc/>
    public override RichText Describe(string response)
    {
        RequireCanonical(response);
        return RichText.Of(GetLabel(response));
    }

    /// <inheritdoc/>
    public bool Equals(HistoryQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal override DrillProof Prove()
    {
        var rightWords = Drill.Finding.Right;
        return new DrillProof(
            Claim: "history",
            Expected: "an option that describes the history",
            Actual: rightWords.IsEmpty ? "the checker can't classify it" : string.Join(" or ", rightWords),
            Holds: !rightWords.IsEmpty,
            Advice: "Use a shorter history, or one whose anomaly is among the options.");
    }

    private string GetLabel(string name) => Drill.Words.First(word => word.Name == name).Label;
}

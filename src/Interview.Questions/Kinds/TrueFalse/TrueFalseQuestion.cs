using System.Diagnostics.CodeAnalysis;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.TrueFalse;

/// <summary>A true/false question. The score is 1 or 0.</summary>
/// <remarks>The canonical response is <c>true</c> or <c>false</c>.</remarks>
public sealed record TrueFalseQuestion : Question
{
    private const string True = "true";
    private const string False = "false";
    private const int MaxSubmittedLength = 16;

    [SetsRequiredMembers]
    internal TrueFalseQuestion(QuestionHead head, bool answer, string misconception, RichText feedback)
        : base(head)
    {
        Answer = answer;
        Misconception = misconception;
        Feedback = feedback;
    }

    /// <inheritdoc/>
    public override string Kind => TrueFalseKind.KindName;

    /// <summary>Whether the claim is true.</summary>
    public required bool Answer { get; init; }

    /// <summary>The named misconception behind the wrong answer.</summary>
    public required string Misconception { get; init; }

    /// <summary>The feedback for the wrong answer.</summary>
    public required RichText Feedback { get; init; }

    /// <inheritdoc/>
    public override int MaxTries => 1;

    /// <inheritdoc/>
    public override RichText RightAnswer => Word(Answer);

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var word = submitted.Length <= MaxSubmittedLength ? submitted.Trim() : "";
        if (word.Equals(True, StringComparison.OrdinalIgnoreCase))
        {
            return new ResponseReading(True, Problem: null);
        }

        if (word.Equals(False, StringComparison.OrdinalIgnoreCase))
        {
            return new ResponseReading(False, Problem: null);
        }

        return new ResponseReading(Response: null, "Say whether the claim is true or false.");
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        RequireCanonical(response);
        var rightResponse = Answer ? True : False;
        if (response == rightResponse)
        {
            return new Grade(1, []);
        }

        return new Grade(0, Remark.Of(Describe(response), Misconception, Feedback));
    }

    /// <inheritdoc/>
    public override RichText Describe(string response)
    {
        RequireCanonical(response);
        return Word(response == True);
    }

    /// <inheritdoc/>
    public bool Equals(TrueFalseQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    private static RichText Word(bool isTrue) => RichText.Of(isTrue ? "True" : "False");
}

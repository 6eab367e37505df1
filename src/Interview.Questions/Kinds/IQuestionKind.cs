using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds;

/// <summary>A question kind: its file format, its label, its options, and how they're reordered.</summary>
/// <remarks>
/// Derive from <see cref="QuestionKind{TQuestion}"/>. A parameter named <c>order</c> has the file position of the
/// option at each screen position.
/// </remarks>
public interface IQuestionKind
{
    /// <summary>The value of the <c>kind:</c> key.</summary>
    string Name { get; }

    /// <summary>The display name, such as <c>One answer</c> or <c>Break it</c>.</summary>
    string Label { get; }

    /// <summary>What candidates are told to expect.</summary>
    QuestionGroup Group { get; }

    /// <summary>How to write the answer in a question's text, or null if the editor has nothing to explain.</summary>
    string? AuthoringHint { get; }

    /// <summary>The keys that this kind has besides those of every question.</summary>
    ImmutableArray<string> Keys { get; }

    /// <summary>The headings that its files need besides those of every question.</summary>
    ImmutableArray<string> Sections { get; }

    /// <summary>Whether the kind's own sections replace "Why" and may contain subheadings.</summary>
    bool ExplainsItself { get; }

    /// <summary>The lowest score that counts as correct for a learner. It doesn't affect points.</summary>
    double MinCorrectScore { get; }

    /// <summary>Creates the question, or returns null if it can't. The result is discarded on any error.</summary>
    internal Question? Read(QuestionFile file);

    /// <summary>Whether a file can omit one of the kind's sections.</summary>
    bool IsOptional(string section);

    /// <summary>Estimates how long an answer takes, for a question whose author suggests no time.</summary>
    int EstimateMinutes(Question question);

    /// <summary>Computes the chance that a blind guess is fully correct: 0 if it's typed or built in steps.</summary>
    double ComputeGuessChance(Question question);

    /// <summary>Returns the rules for typing the answer, or null if it isn't typed.</summary>
    TypedInput? GetTypedInput(Question question);

    /// <summary>Lists the options to choose from on a screen, or none if the kind has inputs of its own.</summary>
    IEnumerable<QuestionOption> ListOptions(Question question, ImmutableArray<int> order);

    /// <summary>Lists the lettered options for answering aloud.</summary>
    IEnumerable<RichText> ListSpokenOptions(Question question, ImmutableArray<int> order);

    /// <summary>Lists the numbered rows, each of which is answered with an option.</summary>
    IEnumerable<RichText> ListRows(Question question);

    /// <summary>Gives the correct answer as letters, such as "B, D". It's empty if letters can't say it.</summary>
    string DescribeKey(Question question, ImmutableArray<int> order);

    /// <summary>Converts what a screen's inputs hold, such as <c>2</c> or <c>0,3</c>, to a submission.</summary>
    string ToSubmission(string shown, ImmutableArray<int> order);

    /// <summary>Converts a stored response to what a screen's inputs hold.</summary>
    string FromResponse(Question question, string response, ImmutableArray<int> order);

    /// <summary>Lists the texts that responses reference by position, apart from the rows.</summary>
    IEnumerable<string> ListParts(Question question);

    /// <summary>
    /// Converts a response to a submission for a corrected version. Null if the answer key requires a part that the
    /// candidate never saw.
    /// </summary>
    string? MapResponse(Question corrected, string response, PartMap parts);
}

using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Web.Library.Answering;

/// <summary>The server's statement that a learner has finished a question, and was shown its answer.</summary>
/// <remarks>
/// The database can't tell that by itself. A question's own page stores only the first try, and a written answer is
/// stored only after its points are checked, which is when a model helps.
/// </remarks>
internal sealed record AnswerReceipt(Guid Learner, string QuestionId, string ContentHash, ulong Seed)
{
    /// <summary>The canonical responses that were graded, oldest first.</summary>
    public ImmutableArray<string> Tries { get; init; } = [];

    /// <summary>A written answer whose points are about to be checked, or the answer to the material.</summary>
    public string Words { get; init; } = "";

    /// <summary>A situation or an exercise with its result, which can't be looked up from the ID alone.</summary>
    public string? Material { get; init; }

    public static AnswerReceipt Of(Guid learner, Question question) =>
        new(learner, question.Id, question.ContentHash, question.Seed);
}

using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Library.Answering;

/// <summary>
/// Maps between an option's position on the screen and its position in the bank's file. The file position never reaches
/// the browser, because it could give away the answer.
/// </summary>
internal static class OptionPositions
{
    /// <summary>Lists an item's options as they're shown, or none if it's answered in another way.</summary>
    public static List<QuestionOption> ListOptions(SessionItem item) =>
        [.. QuestionKinds.Get(item.Question).ListOptions(item.Question, item.OptionOrder)];

    /// <summary>
    /// Converts screen positions, such as <c>2</c> or <c>0,3</c>, to a submission. Answers without options are
    /// unchanged, except for numbers in the visitor's locale.
    /// </summary>
    public static string ToSubmission(Question question, ImmutableArray<int> order, string shown)
    {
        var kind = QuestionKinds.Get(question);
        var acceptsNumbers = kind.GetTypedInput(question) is { AcceptsNumbers: true };
        return kind.ToSubmission(acceptsNumbers ? TypedNumber.Normalize(shown) : shown, order);
    }

    /// <summary>Converts a stored response to screen positions. Answers without options are unchanged.</summary>
    public static string FromResponse(Question question, ImmutableArray<int> order, string response) =>
        QuestionKinds.Get(question).FromResponse(question, response, order);

    /// <summary>Adds a position to a comma-separated selection, or removes it.</summary>
    public static string Toggle(string shown, int index)
    {
        var indexes = Positions.Parse(shown).OfType<int>().ToHashSet();
        if (!indexes.Remove(index))
        {
            indexes.Add(index);
        }

        return string.Join(',', indexes.Order().Select(Positions.Format));
    }

    /// <summary>Determines whether a comma-separated selection contains a position.</summary>
    public static bool IsPicked(string shown, int index) => Positions.Parse(shown).Contains(index);
}

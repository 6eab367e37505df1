using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.Predict;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Library.Answering;

/// <summary>
/// Maps between an option's position on the screen and its position in the bank's file. The file position never reaches
/// the browser, because it could give away the answer.
/// </summary>
internal static class OptionPositions
{
    /// <summary>
    /// Converts screen positions, such as <c>2</c> or <c>0,3</c>, to a submission. Answers without options are
    /// unchanged.
    /// </summary>
    public static string ToSubmission(Question question, ImmutableArray<int> order, string shown) => question switch
    {
        NumericQuestion or PredictQuestion { Drill.Choices.IsEmpty: true } or ClozeQuestion { Words.IsEmpty: true } =>
            TypedNumber.Normalize(shown),
        { OptionCount: 0 } => shown,
        OrderQuestion => Reorder(shown, Enumerable.Range(0, order.Length).Select(step => order.IndexOf(step))),
        _ => MapOptions(shown, place => place < order.Length ? Format(order[place]) : "?"),
    };

    /// <summary>Converts a stored response to screen positions. Answers without options are unchanged.</summary>
    public static string FromResponse(Question question, ImmutableArray<int> order, string response) => question switch
    {
        OpenQuestion open => open.Describe(response).Plain,
        { OptionCount: 0 } => response,
        OrderQuestion => Reorder(response, order),
        MatchQuestion => MapOptions(response, partner => Format(order.IndexOf(partner))),
        _ => string.Join(
            ',', ParsePositions(response).Select(index => order.IndexOf(index ?? -1)).Order().Select(Format)),
    };

    /// <summary>Adds a position to a comma-separated selection, or removes it.</summary>
    public static string Toggle(string shown, int place)
    {
        var places = ParsePositions(shown).OfType<int>().ToHashSet();
        if (!places.Remove(place))
        {
            places.Add(place);
        }

        return string.Join(',', places.Order().Select(Format));
    }

    /// <summary>Determines whether a comma-separated selection contains a position.</summary>
    public static bool IsPicked(string shown, int place) => ParsePositions(shown).Contains(place);

    /// <summary>Reorders the entries; there is one per option.</summary>
    private static string Reorder(string text, IEnumerable<int> order)
    {
        var entries = text.Split(',');
        return string.Join(',', order.Select(place => place < entries.Length ? entries[place] : "?"));
    }

    /// <summary>Maps options to other names. An entry without an option stays empty.</summary>
    private static string MapOptions(string text, Func<int, string> name) =>
        string.Join(',', text.Split(',').Select(entry => string.Concat(ParsePositions(entry).Select(
            place => place is { } known ? name(known) : "?"))));

    private static IEnumerable<int?> ParsePositions(string text) =>
        text.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(part =>
            int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var place) ? place : (int?)null);

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}

using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Match;

/// <summary>A matching question. The score is the fraction of rows matched correctly.</summary>
/// <remarks>
/// The canonical response has an entry for each row, with commas: the place of its partner in
/// <see cref="Partners"/>, from 0, or nothing if the row was left open, such as <c>0,,2</c>.
/// </remarks>
public sealed record MatchQuestion : Question
{
    // A real response has at most nine entries, so longer input is rejected.
    private const int MaxSubmittedLength = 100;

    [SetsRequiredMembers]
    internal MatchQuestion(
        QuestionHead head,
        string asked,
        ImmutableArray<MatchRow> rows,
        ImmutableArray<RichText> partners)
        : base(head)
    {
        Asked = asked;
        Rows = rows;
        Partners = partners;
    }

    /// <inheritdoc/>
    public override string Kind => MatchKind.KindName;

    /// <summary>The header of the right column.</summary>
    public string Asked { get; }

    /// <summary>The items to match.</summary>
    public ImmutableArray<MatchRow> Rows { get; }

    /// <summary>The possible matches. Each may be correct for several rows, or for none.</summary>
    public ImmutableArray<RichText> Partners { get; }

    /// <inheritdoc/>
    public override int OptionCount => Partners.Length;

    /// <inheritdoc/>
    public override RichText RightAnswer => FormatPairs(Rows.Select(row => (int?)row.Partner));

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var partners = ParseSubmitted(submitted);
        if (partners is null || partners.Count != Rows.Length || partners.TrueForAll(partner => partner is null))
        {
            return new ResponseReading(Response: null, "Choose a match for each row.");
        }

        return new ResponseReading(string.Join(',', partners), Problem: null);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        var chosen = ParseChosen(response);
        var wrong = Rows.Where((row, index) => row.Partner != chosen[index]).ToList();
        var remarks =
            from row in wrong
            where row.Reason is not null
            select new Remark(row.Text, Misconception: null, row.Reason!);
        return new Grade((double)(Rows.Length - wrong.Count) / Rows.Length, [.. remarks]);
    }

    /// <inheritdoc/>
    public override RichText Describe(string response) => FormatPairs(ParseChosen(response));

    /// <inheritdoc/>
    public bool Equals(MatchQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    private static int? ParseIndex(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var partner) ? partner : null;

    /// <summary>Returns each entry's partner, with null for an open row. The list is null if it's invalid.</summary>
    private List<int?>? ParseSubmitted(string submitted)
    {
        if (submitted.Length > MaxSubmittedLength)
        {
            return null;
        }

        var partners = new List<int?>();
        foreach (var part in submitted.Split(',', StringSplitOptions.TrimEntries))
        {
            var partner = ParseIndex(part);
            var isOpen = part.Length == 0;
            var isKnown = partner is not null && partner < Partners.Length;
            if (!isOpen && !isKnown)
            {
                return null;
            }

            partners.Add(partner);
        }

        return partners;
    }

    private RichText FormatPairs(IEnumerable<int?> partners)
    {
        var html = new List<string>();
        var plain = new List<string>();
        foreach (var (row, partner) in Rows.Zip(partners))
        {
            var match = partner is null ? null : Partners[partner.Value];
            html.Add($"<tr><th scope=\"row\">{row.Text.Html}</th><td>{match?.Html ?? "–"}</td></tr>");
            plain.Add($"{row.Text.Plain}: {match?.Plain ?? "–"}");
        }

        return new RichText($"<table><tbody>{string.Concat(html)}</tbody></table>", string.Join('\n', plain));
    }

    public ImmutableArray<int?> ParseChosen(string response)
    {
        RequireCanonical(response);
        return [.. response.Split(',').Select(ParseIndex)];
    }
}

/// <summary>An item in a matching question.</summary>
/// <param name="Text">The item's text.</param>
/// <param name="Partner">The index of the correct match in <see cref="MatchQuestion.Partners"/>.</param>
/// <param name="Reason">The feedback for a wrong match, or null if there is none.</param>
public sealed record MatchRow(RichText Text, int Partner, RichText? Reason)
{
    /// <summary>Returns the item's text without revealing its match.</summary>
    public override string ToString() => Text.Plain;
}

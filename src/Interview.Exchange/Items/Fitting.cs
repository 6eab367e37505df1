using Interview.Exchange.Markup;

namespace Interview.Exchange.Items;

/// <summary>Reduces questions to the features that a format supports, and records the losses.</summary>
internal sealed class Fitting(FormatCapabilities holding)
{
    private readonly List<Loss> _losses = [];
    private string _name = "";

    /// <summary>What was lost, in the order of the questions.</summary>
    public IReadOnlyList<Loss> Losses => _losses;

    /// <summary>Returns the question without unsupported features, or null if it must be skipped.</summary>
    public Item? Fit(Item item)
    {
        _name = item.Id.Length > 0 ? item.Id : item.Title;
        if (holding.IsLossless)
        {
            return item;
        }

        if (item.Kind == ItemKind.TrueFalse && !holding.HasKind(ItemKind.TrueFalse))
        {
            item = item with { Kind = ItemKind.SingleChoice };
        }

        if (GetSkipReason(item) is { } reason)
        {
            _losses.Add(new Loss(_name, reason, IsLeftOut: true));
            return null;
        }

        return Partners(Markup(Feedback(Numbers(Words(Names(File(Pictures(item))))))));
    }

    private static string DescribeKind(string kind) => kind == ItemKind.Code
        ? "a coding exercise"
        : $"{(ItemKind.IsDrill(kind) ? "a drill of" : "of")} the kind {kind}";

    private string? GetSkipReason(Item item) =>
        !holding.HasKind(item.Kind) ? $"is {DescribeKind(item.Kind)}"
        : !holding.SeveralOrders && item.Before.Length > 0 ? "has several correct orders"
        : !holding.SeveralGaps && item.Kind == ItemKind.Cloze && Gaps.Count(item.Prompt) > 1 ? "has several gaps"
        : null;

    private Item File(Item item)
    {
        Lose("families (one variant is written)", item.IsVariant);
        Lose("links to simulations", item.IsSimulated);
        return item with { File = null, IsVariant = false, IsSimulated = false };
    }

    private Item Pictures(Item item)
    {
        var replaced = item with
        {
            Prompt = ReplacePictures(item.Prompt),
            Explanation = ReplacePictures(item.Explanation),
            Parts = [.. item.Parts.Select(part => new ItemPart(
                ReplacePictures(part.Text),
                part.IsRight,
                ReplacePictures(part.Feedback),
                ReplacePictures(part.Partner)))],
        };
        var isSame = replaced.Prompt == item.Prompt && replaced.Explanation == item.Explanation
            && replaced.Parts.SequenceEqual(item.Parts);
        return Lose("pictures (replaced by their alt text)", !isSame) ? replaced : item;

        string ReplacePictures(string text) => PictureLinks.ReplaceWithAltText(text, address =>
            holding.IsForThisBank || (holding.Pictures && item.Pictures.ContainsKey(address)));
    }

    private Item Names(Item item)
    {
        var hasLost = Lose("names", !holding.Names && (item.Id + item.Title).Length > 0);
        item = hasLost ? item with { Id = "", Title = "" } : item;
        item = Lose("tags, topics and levels", !holding.Tags && item.Tags.Length > 0)
            ? item with { Tags = [] }
            : item;
        return Lose("column names", item.Asked.Length > 0) ? item with { Asked = "" } : item;
    }

    private Item Words(Item item)
    {
        item = Lose("words to choose from", !holding.Words && item.Words.Length > 0)
            ? item with { Words = [] }
            : item;
        return Lose("explanations and sources", !holding.Explanation && item.Explanation.Length > 0)
            ? item with { Explanation = "" }
            : item;
    }

    // The answer is ambiguous without its unit, so move the unit into the prompt.
    private Item Numbers(Item item) => Lose("units (moved into the text)", !holding.Units && item.Unit.Length > 0)
        ? item with { Unit = "", Prompt = $"{item.Prompt}\n\n{Markdown.OfPlain($"Answer in {item.Unit}.")}" }
        : item;

    private Item Feedback(Item item)
    {
        // A wrong number is there for its feedback only.
        if (item.Kind == ItemKind.Numeric && !holding.HasFeedback(ItemKind.Numeric)
            && Lose("common wrong answers to numeric questions", item.Parts.Any(part => !part.IsRight)))
        {
            return item with { Parts = [.. item.Parts.Where(part => part.IsRight)] };
        }

        var hasFeedback = item.Parts.Any(part => part.Feedback.Length > 0);
        return Lose($"feedback for {item.Kind} questions", hasFeedback && !holding.HasFeedback(item.Kind))
            ? item with { Parts = [.. item.Parts.Select(part => part with { Feedback = "" })] }
            : item;
    }

    private Item Markup(Item item)
    {
        if (holding.Markup)
        {
            return item;
        }

        var plain = item with
        {
            Prompt = Plain(item.Prompt),
            Parts = [.. item.Parts.Select(part => part with { Text = Plain(part.Text) })],
        };
        var isSame = plain.Prompt == item.Prompt && plain.Parts.SequenceEqual(item.Parts);
        Lose("paragraphs, code and emphasis", !isSame);
        return plain;
    }

    // Other programs show matches in a drop-down list, which supports only plain text.
    private Item Partners(Item item)
    {
        if (holding.PartnerMarkup)
        {
            return item;
        }

        var plain = item with
        {
            Parts = [.. item.Parts.Select(part => part with { Partner = Plain(part.Partner) })],
        };
        return Lose("code and emphasis in the second column of pairs", !plain.Parts.SequenceEqual(item.Parts))
            ? plain
            : item;
    }

    private static string Plain(string text) => Markdown.OfPlain(Markdown.ToPlain(text));

    private bool Lose(string what, bool isLost)
    {
        if (isLost)
        {
            _losses.Add(new Loss(_name, what, IsLeftOut: false));
        }

        return isLost;
    }
}

using Interview.Exchange.Markup;

namespace Interview.Exchange.Items;

/// <summary>Reduces questions to the features that a format supports, and records the losses.</summary>
internal sealed class FormatFitter(FormatCapabilities capabilities)
{
    private readonly List<Loss> _losses = [];
    private string _name = "";

    /// <summary>What was lost, in the order of the questions.</summary>
    public IReadOnlyList<Loss> Losses => _losses;

    /// <summary>Returns the question without unsupported features, or null if it must be skipped.</summary>
    public Item? Fit(Item item)
    {
        _name = item.Id.Length > 0 ? item.Id : item.Title;
        if (capabilities.IsLossless)
        {
            return item;
        }

        if (item.Kind == ItemKind.TrueFalse && !capabilities.HasKind(ItemKind.TrueFalse))
        {
            item = item with { Kind = ItemKind.SingleChoice };
        }

        if (GetSkipReason(item) is { } reason)
        {
            _losses.Add(new Loss(_name, reason, IsLeftOut: true));
            return null;
        }

        return FitPartners(FitMarkup(FitFeedback(FitNumbers(FitWords(FitNames(FitFile(FitPictures(item))))))));
    }

    private static string DescribeKind(string kind)
    {
        if (kind == ItemKind.Code)
        {
            return "a coding exercise";
        }

        return $"{(ItemKind.IsDrill(kind) ? "a drill of" : "of")} the kind {kind}";
    }

    private string? GetSkipReason(Item item)
    {
        if (!capabilities.HasKind(item.Kind))
        {
            return $"is {DescribeKind(item.Kind)}";
        }

        if (!capabilities.SeveralOrders && item.Before.Length > 0)
        {
            return "has several correct orders";
        }

        if (!capabilities.SeveralGaps && item.Kind == ItemKind.Cloze && Gaps.Count(item.Prompt) > 1)
        {
            return "has several gaps";
        }

        return null;
    }

    private Item FitFile(Item item)
    {
        RecordLoss("families (one variant is written)", item.IsVariant);
        RecordLoss("links to simulations", item.IsSimulated);
        RecordLoss("a fixed order of options", item.KeepsOrder && !capabilities.FixedOrder);
        RecordLoss("points and minutes", !capabilities.Tags
            && (Label.Find(item.Tags, Label.Points) ?? Label.Find(item.Tags, Label.Minutes)) is not null);
        RecordLoss("follow-ups and red flags", !capabilities.Explanation
            && Sections.Split(item.Explanation).Keys.Any(name => name is Sections.FollowUps or Sections.RedFlags));
        return item with { File = null, IsVariant = false, IsSimulated = false };
    }

    private Item FitPictures(Item item)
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
        return RecordLoss("pictures (replaced by their alt text)", !isSame) ? replaced : item;

        string ReplacePictures(string text) => PictureLinks.ReplaceWithAltText(text, address =>
            capabilities.IsForThisBank || (capabilities.Pictures && item.Pictures.ContainsKey(address)));
    }

    private Item FitNames(Item item)
    {
        var hasLost = RecordLoss("names", !capabilities.Names && (item.Id + item.Title).Length > 0);
        if (hasLost)
        {
            item = item with { Id = "", Title = "" };
        }

        if (RecordLoss("tags, topics and levels", !capabilities.Tags && item.Tags.Length > 0))
        {
            item = item with { Tags = [] };
        }

        return RecordLoss("column names", item.Asked.Length > 0) ? item with { Asked = "" } : item;
    }

    private Item FitWords(Item item)
    {
        if (RecordLoss("words to choose from", !capabilities.Words && item.Words.Length > 0))
        {
            item = item with { Words = [] };
        }

        return RecordLoss("explanations and sources", !capabilities.Explanation && item.Explanation.Length > 0)
            ? item with { Explanation = "" }
            : item;
    }

    // The answer is ambiguous without its unit, so move the unit into the prompt.
    private Item FitNumbers(
        Item item) => RecordLoss("units (moved into the text)", !capabilities.Units && item.Unit.Length > 0)
        ? item with { Unit = "", Prompt = $"{item.Prompt}\n\n{Markdown.FromPlain($"Answer in {item.Unit}.")}" }
        : item;

    private Item FitFeedback(Item item)
    {
        // A wrong number is there for its feedback only.
        if (item.Kind == ItemKind.Numeric && !capabilities.HasFeedback(ItemKind.Numeric)
            && RecordLoss("common wrong answers to numeric questions", item.Parts.Any(part => !part.IsRight)))
        {
            return item with { Parts = [.. item.Parts.Where(part => part.IsRight)] };
        }

        var hasFeedback = item.Parts.Any(part => part.Feedback.Length > 0);
        return RecordLoss($"feedback for {item.Kind} questions", hasFeedback && !capabilities.HasFeedback(item.Kind))
            ? item with { Parts = [.. item.Parts.Select(part => part with { Feedback = "" })] }
            : item;
    }

    private Item FitMarkup(Item item)
    {
        if (capabilities.Markup)
        {
            return item;
        }

        var plain = item with
        {
            Prompt = Plain(item.Prompt),
            Parts = [.. item.Parts.Select(part => part with { Text = Plain(part.Text) })],
        };
        var isSame = plain.Prompt == item.Prompt && plain.Parts.SequenceEqual(item.Parts);
        RecordLoss("paragraphs, code and emphasis", !isSame);
        return plain;
    }

    // Other programs show matches in a drop-down list, which supports only plain text.
    private Item FitPartners(Item item)
    {
        if (capabilities.PartnerMarkup)
        {
            return item;
        }

        var plain = item with
        {
            Parts = [.. item.Parts.Select(part => part with { Partner = Plain(part.Partner) })],
        };
        return RecordLoss("code and emphasis in the second column of pairs", !plain.Parts.SequenceEqual(item.Parts))
            ? plain
            : item;
    }

    private static string Plain(string text) => Markdown.FromPlain(Markdown.ToPlain(text));

    private bool RecordLoss(string what, bool isLost)
    {
        if (isLost)
        {
            _losses.Add(new Loss(_name, what, IsLeftOut: false));
        }

        return isLost;
    }
}

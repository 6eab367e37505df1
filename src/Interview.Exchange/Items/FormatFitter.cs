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

        item = FitPictures(item);
        item = FitFile(item);
        item = FitNames(item);
        item = FitWords(item);
        item = FitNumbers(item);
        item = FitFeedback(item);
        item = FitMarkup(item);
        return FitPartners(item);
    }

    private static string DescribeKind(string kind)
    {
        if (kind == ItemKind.Code)
        {
            return "a coding exercise";
        }

        return ItemKind.IsDrill(kind) ? $"a drill of the kind {kind}" : $"of the kind {kind}";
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
        if (item.IsVariant)
        {
            RecordLoss("families (one variant is written)");
        }

        if (item.IsSimulated)
        {
            RecordLoss("links to simulations");
        }

        if (item.KeepsOrder && !capabilities.FixedOrder)
        {
            RecordLoss("a fixed order of options");
        }

        if (!capabilities.Tags && HasPointsOrMinutes(item))
        {
            RecordLoss("points and minutes");
        }

        if (!capabilities.Explanation && HasFollowUpsOrRedFlags(item))
        {
            RecordLoss("follow-ups and red flags");
        }

        return item with { File = null, IsVariant = false, IsSimulated = false };
    }

    private static bool HasPointsOrMinutes(Item item) =>
        Label.Find(item.Tags, Label.Points) is not null || Label.Find(item.Tags, Label.Minutes) is not null;

    private static bool HasFollowUpsOrRedFlags(Item item) =>
        Sections.Split(item.Explanation).Keys.Any(name => name is Sections.FollowUps or Sections.RedFlags);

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
        if (isSame)
        {
            return item;
        }

        RecordLoss("pictures (replaced by their alt text)");
        return replaced;

        string ReplacePictures(string text) => PictureLinks.ReplaceWithAltText(text, address =>
            capabilities.IsForThisBank || (capabilities.Pictures && item.Pictures.ContainsKey(address)));
    }

    private Item FitNames(Item item)
    {
        if (!capabilities.Names && (item.Id.Length > 0 || item.Title.Length > 0))
        {
            RecordLoss("names");
            item = item with { Id = "", Title = "" };
        }

        if (!capabilities.Tags && item.Tags.Length > 0)
        {
            RecordLoss("tags, topics and levels");
            item = item with { Tags = [] };
        }

        if (item.Asked.Length > 0)
        {
            RecordLoss("column names");
            item = item with { Asked = "" };
        }

        return item;
    }

    private Item FitWords(Item item)
    {
        if (!capabilities.Words && item.Words.Length > 0)
        {
            RecordLoss("words to choose from");
            item = item with { Words = [] };
        }

        if (!capabilities.Explanation && item.Explanation.Length > 0)
        {
            RecordLoss("explanations and sources");
            item = item with { Explanation = "" };
        }

        return item;
    }

    // The answer is ambiguous without its unit, so move the unit into the prompt.
    private Item FitNumbers(Item item)
    {
        if (capabilities.Units || item.Unit.Length == 0)
        {
            return item;
        }

        RecordLoss("units (moved into the text)");
        var instruction = Markdown.FromPlain($"Answer in {item.Unit}.");
        return item with { Unit = "", Prompt = $"{item.Prompt}\n\n{instruction}" };
    }

    private Item FitFeedback(Item item)
    {
        if (capabilities.HasFeedback(item.Kind))
        {
            return item;
        }

        // A wrong numeric answer exists only to carry its feedback.
        if (item.Kind == ItemKind.Numeric && item.Parts.Any(part => !part.IsRight))
        {
            RecordLoss("common wrong answers to numeric questions");
            return item with { Parts = [.. item.Parts.Where(part => part.IsRight)] };
        }

        if (item.Parts.Any(part => part.Feedback.Length > 0))
        {
            RecordLoss($"feedback for {item.Kind} questions");
            return item with { Parts = [.. item.Parts.Select(part => part with { Feedback = "" })] };
        }

        return item;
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
        if (!isSame)
        {
            RecordLoss("paragraphs, code and emphasis");
        }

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
        if (plain.Parts.SequenceEqual(item.Parts))
        {
            return item;
        }

        RecordLoss("code and emphasis in the second column of pairs");
        return plain;
    }

    private static string Plain(string text) => Markdown.FromPlain(Markdown.ToPlain(text));

    private void RecordLoss(string what) => _losses.Add(new Loss(_name, what, IsLeftOut: false));
}

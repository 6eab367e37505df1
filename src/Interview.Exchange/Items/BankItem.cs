using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using Interview.Exchange.Markup;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Exchange.Items;

/// <summary>Converts bank questions to exchange items.</summary>
internal static class BankItem
{
    /// <summary>Converts a question, or one variant of a family, to an exchange item.</summary>
    public static Item FromQuestion(Question question)
    {
        var item = new Item
        {
            Kind = question.Kind,
            Id = question.Id,
            Title = question.Title,
            Prompt = Text(question.Prompt),
            Explanation = FormatExplanation(question),
            Tags = ListTags(question),
            File = question.Source,
            IsVariant = question.Family is not null,
            IsSimulated = question.Scenario is not null || question.Check is not null || question.Run is not null,
        };
        return QuestionKinds.IsExternal(question) ? item : AddAnswer(item, question);
    }

    /// <summary>A number as every format writes it.</summary>
    public static string FormatNumber(decimal value) => new Quantity(value, "").ToString();

    private static Item AddAnswer(Item item, Question question)
    {
        return question switch
        {
            ChoiceQuestion choice => item with
            {
                Parts = [.. choice.Options.Select(option =>
                    new ItemPart(
                        Text(option.Text), option.IsRight, FormatFeedback(option.Misconception, option.Feedback)))],
            },
            TrueFalseQuestion claim => item with { Parts = [ToPart(claim, true), ToPart(claim, false)] },
            NumericQuestion numeric => AddNumbers(item, numeric),
            OrderQuestion order => item with
            {
                Parts = [.. order.Steps.Select(step =>
                    new ItemPart(Text(step.Text), Feedback: FormatFeedback(step.Misconception, step.Reason)))],
                Before = FormatConstraints(order),
            },
            MatchQuestion match => AddRows(item, match),
            ClozeQuestion cloze => item with { Prompt = Gaps.GetPrompt(cloze), Words = cloze.Words },

            // The model answer is part of the explanation.
            OpenQuestion => item,

            // These need the judge or the simulator, so only their files can be exported.
            CodeQuestion or DrillQuestion => item,
            _ => throw new UnreachableException($"The kind \"{question.Kind}\" has no export."),
        };
    }

    private static ImmutableArray<string> ListTags(Question question)
    {
        ImmutableArray<string> tags =
        [
            $"{Label.Topic}{question.Topic}",
            $"{Label.Level}{question.Level}",
            .. question.Tags,
            .. Label.For(Label.TeamTopic, question.TeamTopic),
            .. Label.For(Label.Minutes, question.SuggestedMinutes),
            .. Label.For(Label.Points, question.Points),
        ];
        return question.KeepsOrder ? tags.Add(Label.KeepOrder) : tags;
    }

    private static string Text(RichText? text) => text is null ? "" : Markdown.FromHtml(text.Html);

    private static string FormatFeedback(string? misconception, RichText? feedback)
    {
        var prefix = misconception is null ? "" : $"Misconception: {WebUtility.HtmlEncode(misconception)}. ";
        return Markdown.FromHtml(prefix + feedback?.Html);
    }

    private static Item AddNumbers(Item item, NumericQuestion question) => item with
    {
        Unit = question.Unit,
        Tolerance = question.Tolerance.Value,
        Parts =
        [
            new ItemPart(FormatNumber(question.Answer.Value)),
            .. question.Mistakes.Select(mistake => new ItemPart(
                FormatNumber(mistake.Value.Value),
                IsRight: false,
                FormatFeedback(mistake.Misconception, mistake.Feedback))),
        ],
    };

    private static ItemPart ToPart(TrueFalseQuestion claim, bool isTrue)
    {
        var text = isTrue ? "True" : "False";
        if (claim.Answer == isTrue)
        {
            return new ItemPart(text);
        }

        return new ItemPart(text, IsRight: false, FormatFeedback(claim.Misconception, claim.Feedback));
    }

    private static ImmutableArray<string> FormatConstraints(OrderQuestion order)
    {
        var count = order.Steps.Length;
        var isEveryPairOrdered = order.Pairs.All.Length == count * (count - 1) / 2;
        if (isEveryPairOrdered)
        {
            return [];
        }

        return [.. order.Pairs.All.Select(pair => string.Create(
            CultureInfo.InvariantCulture, $"{pair.Earlier + 1} < {pair.Later + 1}"))];
    }

    private static Item AddRows(Item item, MatchQuestion match)
    {
        var extras = Enumerable.Range(0, match.Partners.Length).Except(match.Rows.Select(row => row.Partner));
        return item with
        {
            Asked = match.Asked,
            Parts =
            [
                .. match.Rows.Select(row => new ItemPart(
                    Text(row.Text), Feedback: Text(row.Reason), Partner: Text(match.Partners[row.Partner]))),
                .. extras.Select(extra => new ItemPart("", Partner: Text(match.Partners[extra]))),
            ],
        };
    }

    private static string FormatExplanation(Question question)
    {
        var sources = question.Sources.Select(citation => $"<li>{FormatCitation(citation)}</li>");
        return Sections.Join(
            (Sections.ModelAnswer, Text((question as OpenQuestion)?.ModelAnswer)),
            (Sections.Rubric, question is OpenQuestion { HasRubric: true } open ? FormatRubric(open) : ""),
            (Sections.Why, Text(question.Explanation)),
            (Sections.CommonAnswer, Text(question.CommonAnswer)),
            (Sections.FollowUps, Sections.List(question.FollowUps.Select(Text))),
            (Sections.RedFlags, Sections.List(question.RedFlags.Select(Text))),
            (Sections.Sources, Markdown.FromHtml($"<ul>{string.Concat(sources)}</ul>")));
    }

    private static string FormatRubric(OpenQuestion question)
    {
        var points =
            from point in question.Rubric
            let terms = point.Terms.IsEmpty
                ? ""
                : $"<blockquote>Terms: {WebUtility.HtmlEncode(string.Join(", ", point.Terms))}</blockquote>"
            select $"<li>{point.Text.Html}{terms}</li>";
        return Markdown.FromHtml($"<ul>{string.Concat(points)}</ul>");
    }

    private static string FormatCitation(Citation citation)
    {
        var source = citation.Source;
        var place = citation.Place is null ? "" : $", {citation.Place}";
        var title = WebUtility.HtmlEncode(source.Title);
        var link = source.Url is null ? title : $"<a href=\"{WebUtility.HtmlEncode(source.Url)}\">{title}</a>";
        return $"{WebUtility.HtmlEncode(source.Key + place)}: {WebUtility.HtmlEncode(source.Authors)}, {link}, "
            + WebUtility.HtmlEncode(source.Published);
    }
}

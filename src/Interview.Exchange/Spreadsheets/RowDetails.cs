using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.FreeText;
using Interview.Questions.Reading;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Reads the columns that say how a team organizes, asks, and scores a question.</summary>
internal sealed partial class RowDetails(SheetQuestion row, Action<string> lose)
{
    private const StringSplitOptions NonEmpty = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    public Item AddTo(Item item)
    {
        var topics = row.GetCells(ColumnRole.Topic).Where(cell => cell.Length > 0).ToList();
        string[] tags =
        [
            .. topics.Concat(row.GetCells(ColumnRole.Tags)).SelectMany(cell => cell.Split([',', ';', '\n'], NonEmpty)),
            .. GetLevelTag(),
            .. Label.For(Label.TeamTopic, topics.FirstOrDefault()?.ReplaceLineEndings(" ")),
            .. Label.For(Label.Points, ReadNumber(ColumnRole.Points, QuestionReader.MaxPoints)),
            .. Label.For(Label.Minutes, ReadNumber(ColumnRole.Minutes, QuestionReader.MaxMinutes)),
        ];
        var lists = Sections.Join(
            (Sections.Rubric, ReadList(ColumnRole.Rubric)),
            (Sections.FollowUps, ReadList(ColumnRole.FollowUps)),
            (Sections.RedFlags, ReadList(ColumnRole.RedFlags)));
        return ApplyType(item with
        {
            Tags = [.. tags.Distinct(StringComparer.Ordinal)],
            Explanation = $"{item.Explanation}\n\n{lists}".Trim('\n'),
        });
    }

    private Item ApplyType(Item item)
    {
        var type = row.GetText(ColumnRole.Type).ReplaceLineEndings(" ");
        var choiceKind = item.IsChoice ? item.Kind : ItemKind.SingleChoice;
        var kind = string.Concat(type.Where(char.IsLetter)).ToLowerInvariant() switch
        {
            "" => item.Kind,
            "multiselect" or "multipleselect" or "multipleresponse" or "checkbox" => ItemKind.MultipleChoice,

            // People also say "multiple choice" if only one option is correct.
            "singlechoice" or "multiplechoice" or "mcq" or "mc" => choiceKind,
            "truefalse" or "trueorfalse" or "tf" or "yesno" or "boolean" => ItemKind.TrueFalse,
            "number" or "numeric" or "numerical" => ItemKind.Numeric,
            "written" or "essay" or "open" or "openended" or "freetext" or "shortanswer" => ItemKind.Open,
            _ => null,
        };
        if (kind is null)
        {
            // A type such as "Behavioral" is a tag.
            return item with { Tags = item.Tags.Add(type) };
        }

        if (item.IsChoice && kind != ItemKind.MultipleChoice)
        {
            return item;
        }

        var converted = KindConverter.Convert(item, kind);
        if (converted is null)
        {
            lose($"The type {ImportCollector.QuoteName(type)} was ignored, because the answer doesn't fit it.");
            return item;
        }

        return converted;
    }

    private string ReadList(ColumnRole role) => Sections.List(row.GetCells(role)
        .SelectMany(cell => cell.Split(cell.AsSpan().ContainsAny('\n', '`') ? "\n" : "; ", NonEmpty))
        .Select(line => SheetQuestion.Convert(TextSyntax.Bullet.Replace(line, ""))));

    private double? ReadNumber(ColumnRole role, double max)
    {
        var text = row.GetText(role);
        var digits = NumberRegex().Match(text).Groups["number"].Value.Replace(',', '.');
        if (double.TryParse(digits, CultureInfo.InvariantCulture, out var number) && number > 0 && number <= max)
        {
            return role == ColumnRole.Minutes ? Math.Ceiling(number) : number;
        }

        if (text.Length > 0)
        {
            lose($"{role}: {ImportCollector.QuoteName(text)} was ignored. Use a positive number up to {max}.");
        }

        return null;
    }

    private string[] GetLevelTag()
    {
        var text = row.GetText(ColumnRole.Level);
        var level = text.ToLowerInvariant() switch
        {
            [>= '1' and <= '5'] => text,
            "junior" => "1",
            "easy" or "basic" or "beginner" or "mid" or "mid-level" => "2",
            "medium" or "moderate" or "intermediate" or "senior" => "3",
            "hard" or "difficult" or "advanced" or "staff" => "4",
            "expert" or "principal" => "5",
            _ => null,
        };
        if (level is null && text.Length > 0)
        {
            lose($"The level {ImportCollector.QuoteName(text)} was ignored. Use 1 to 5, or easy, medium, or hard.");
        }

        return Label.For(Label.Level, level);
    }

    [GeneratedRegex(
        @"^(?<number>[0-9]+([.,][0-9]{1,2})?) ?(m|(min|minute|pt|point|mark)s?)?\.?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NumberRegex();
}

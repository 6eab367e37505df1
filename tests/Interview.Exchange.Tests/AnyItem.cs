using System.Collections.Immutable;
using System.Net;
using FsCheck;
using FsCheck.Fluent;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Tests;

/// <summary>Generates questions of every kind, with text that's special in at least one format.</summary>
internal static class AnyItem
{
    private static readonly string[] Names = ["first", "second", "third"];

    private static readonly Gen<string> Word = Gen.Elements(
        "node", "W+R>N", "a_b", "_x_", "*", "**two**", "`", "[x]", "[a](b)", "<b>", "a<b", "&amp;", "&", "#", "-", "+",
        "1.", "2)", "=", "~", "{", "}", "\\", "\\n", ":", "::", "->", "%50%", "####", "|", "---", "> q", "'=1", "\"",
        "//", "$x$", "T", "ANSWER:", "A)", ";", ",", "é", "日本", "🙂", "]]>", "]", "/", "@", "Misconception:", "x.");

    private static readonly Gen<string> Words =
        Gen.Choose(1, 6).SelectMany(count => Word.ListOf(count)).Select(words => "w " + string.Join(' ', words));

    // HTML, because texts may have any structure that a page can have.
    private static readonly Gen<string> Html = Gen.OneOf(
        Words.Select(Encoded),
        Gen.Elements("b", "i", "code", "p", "pre", "blockquote", "h2")
            .SelectMany(_ => Words, (name, words) => $"<{name}>{Encoded(words)}</{name}>"),
        Words.Select(words => $"<a href=\"https://example.org/a(b)\">{Encoded(words)}</a>"),
        Gen.Elements("ul", "ol").SelectMany(_ => Words.Two(), (name, items) =>
            $"<{name}><li>{Encoded(items.Item1)}</li><li>{Encoded(items.Item2)}</li></{name}>"),
        Words.Two().Select(cells =>
            $"<table><tr><th>{Encoded(cells.Item1)}</th></tr><tr><td>{Encoded(cells.Item2)}</td></tr></table>"));

    /// <summary>Generates text in the bank's Markdown format.</summary>
    public static Gen<string> Text { get; } = Gen.Choose(1, 3)
        .SelectMany(count => Html.ListOf(count))
        .Select(parts => Markdown.FromHtml(string.Join(' ', parts)));

    private static readonly Gen<string> Line = Words.Select(Markdown.FromPlain);

    private static readonly Gen<string> OptionalText = Gen.OneOf(Gen.Constant(""), Text);

    private static readonly Gen<decimal> Number = Gen.Choose(-99_999, 99_999).Select(number => number / 100m);

    public static Gen<Item> Any { get; } =
        from kind in Gen.Elements(
            ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric, ItemKind.Order,
            ItemKind.Match, ItemKind.Cloze, ItemKind.Open)
        from prompt in Text
        from explanation in OptionalText
        from title in Words
        from parts in Parts(kind)
        from tolerance in Gen.Choose(0, 50)
        from gap in Gen.Elements("term", "log index", "a_b", "3.5", "C*", "x~y", "=>", "\"q\"")
        select new Item
        {
            Kind = kind,
            Id = "module/name",
            Title = title,
            Prompt = kind == ItemKind.Cloze ? $"Fill {Gaps.Format(Escaping.EscapeWords(gap), "other")} in." : prompt,
            Explanation = explanation,
            Parts = parts,
            Tags = ["topic:replication/quorum", "level:3", "free"],
            Tolerance = kind == ItemKind.Numeric ? tolerance / 100m : 0,
            Unit = kind == ItemKind.Numeric ? "ms" : "",
        };

    private static string Encoded(string words) => WebUtility.HtmlEncode(words);

    private static Gen<ImmutableArray<ItemPart>> Parts(string kind) => kind switch
    {
        ItemKind.SingleChoice or ItemKind.MultipleChoice =>
            from texts in Text.ListOf(3)
            from feedback in OptionalText.ListOf(3)
            select texts.Zip(feedback, (text, said) => (text, said))
                .Select((part, index) => new ItemPart(part.text, index == 1, part.said)).ToImmutableArray(),
        ItemKind.TrueFalse =>
            from isTrue in Gen.Elements(true, false)
            from feedback in OptionalText.Two()
            select ImmutableArray.Create(
                new ItemPart("True", isTrue, feedback.Item1), new ItemPart("False", !isTrue, feedback.Item2)),
        ItemKind.Numeric =>
            from right in Number
            from wrong in Number
            from feedback in Text
            select ImmutableArray.Create(
                new ItemPart(BankItem.FormatNumber(right)),
                new ItemPart(BankItem.FormatNumber(wrong), IsRight: false, feedback)),
        ItemKind.Order => Text.ListOf(3).Select(texts => texts.Select(text => new ItemPart(text)).ToImmutableArray()),
        ItemKind.Match => Line.ListOf(6).Select(texts => texts.Chunk(2)
            .Select((pair, index) => new ItemPart($"{Names[index]} {pair[0]}", Partner: $"{Names[index]} {pair[1]}"))
            .ToImmutableArray()),
        _ => Gen.Constant(ImmutableArray<ItemPart>.Empty),
    };
}

using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Checking;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Stories;

/// <summary>Reads the moments of one situation.</summary>
/// <param name="link">The scenario with the situation's settings.</param>
/// <param name="body">The text that the moments are in.</param>
/// <param name="faults">Collects the errors.</param>
internal sealed class MomentReader(string link, MarkdownBody body, FaultList faults)
{
    private readonly Lazy<EventNames?> _names = NamesIn(link);

    /// <summary>The events that the moments read so far point at.</summary>
    public List<EventPointer> Pointers { get; } = [];

    /// <summary>Reads an item: what happens in bold, why it matters, and in backquotes what the stage shows.</summary>
    public Moment Read(ListItemBlock item, int index)
    {
        var line = body.LineOf(item);
        var inlines = item is [ParagraphBlock { Inline: { } text }] ? text.ToArray() : [];
        if (inlines is not [EmphasisInline { DelimiterCount: 2 } boldText, ..])
        {
            faults.Add(
                line, "This isn't a valid moment.", "Write what happens in bold, why it matters, and `A: text`.");
            return new Moment(Happens: "", Why: "", Actions: [], IsKept: null, Event: null);
        }

        var codeSpans = inlines.OfType<CodeInline>().ToArray();
        var codes = codeSpans.Where(span => !IsPointer(span)).Select(span => span.Content).ToArray();
        var why = string.Concat(inlines.Skip(1).Where(inline => inline is not CodeInline).Select(PlainText.Extract));
        var pointers = codeSpans.Where(IsPointer)
            .Select(span => new EventPointer(span.Content[1..], body.LineOf(span), index))
            .ToArray();
        Pointers.AddRange(pointers);
        var lastPointer = pointers.LastOrDefault();
        var moment = new Moment(
            PlainText.Extract(boldText),
            string.Join(' ', why.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
            ReadActions(codes.Where(IsAction), line),
            ReadIsKept(codes),
            lastPointer?.Number)
        {
            At = codes.Max(ReadTime),
        };
        if (lastPointer is { Number: null })
        {
            return moment with { NamedEvent = ResolveLazily(lastPointer, _names) };
        }

        return moment;
    }

    private static bool IsPointer(CodeInline span) => span.Content.StartsWith('@');

    private static bool IsAction(string code) => code is not ("kept" or "broken") && ReadTime(code) is null;

    private static bool? ReadIsKept(string[] codes)
    {
        if (codes.Contains("kept"))
        {
            return true;
        }

        if (codes.Contains("broken"))
        {
            return false;
        }

        return null;
    }

    /// <summary>The number in <c>at 2.5</c>.</summary>
    private static double? ReadTime(string code)
    {
        if (code.Split(' ') is ["at", var number]
            && double.TryParse(number, NumberStyles.Float, CultureInfo.InvariantCulture, out var time)
            && double.IsFinite(time))
        {
            return time;
        }

        return null;
    }

    // These two are static, so that a moment doesn't keep the parsed file alive.
    private static Lazy<EventNames?> NamesIn(string link) =>
        new(() => ScenarioLink.GetRun(link) is { } run ? new EventNames(run.Trace) : null);

    private static Lazy<int?> ResolveLazily(EventPointer pointer, Lazy<EventNames?> names) =>
        new(() => names.Value is { } known ? pointer.Resolve(known) : null);

    private ImmutableArray<StageAction> ReadActions(IEnumerable<string> codes, int line)
    {
        var actions = ImmutableArray.CreateBuilder<StageAction>();
        foreach (var code in codes)
        {
            if (StageActionReader.Read(code) is { } action)
            {
                actions.Add(action);
            }
            else
            {
                faults.Add(
                    line,
                    $"The stage cannot show `{code}`.",
                    "Remove it, or write it like `A -> B: text`, `A: text` or `A down`.");
            }
        }

        return actions.ToImmutable();
    }
}

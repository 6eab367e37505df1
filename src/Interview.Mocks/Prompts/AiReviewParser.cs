using System.Collections.Immutable;
using System.Text.Json;
using Interview.Mocks.Conversation;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Prompts;

/// <summary>Parses a model's review, and drops every mark whose quote isn't in the candidate's words.</summary>
internal sealed class AiReviewParser(Round round)
{
    /// <summary>Room for a whole chat that includes the prompt.</summary>
    public const int MaxLength = 100_000;

    private static readonly List<string> Levels = ["MID", "SENIOR", "STAFF"];

    private readonly List<(TranscriptLine? Line, QuoteVerifier Verifier)> _sources =
    [
        .. round.Lines.Where(line => line.IsCandidates).Select(line => (line, new QuoteVerifier([line.Words]))),
        (null, new QuoteVerifier(round.Written.Select(document => document.Text))),
    ];

    /// <summary>Returns null if the text has no usable review.</summary>
    public ModelReview? Parse(string text)
    {
        if (text.Length > MaxLength)
        {
            return null;
        }

        return ReplyJsonReader.ReadAll<Reply>(text)
            .Select(Validate)
            .FirstOrDefault(review => !review.Marks.IsEmpty || !review.Dives.IsEmpty || !review.Critique.IsEmpty);
    }

    /// <summary>Keeps a reply of any shape. Returns null if it's blank, or only a copy of what we asked.</summary>
    public ModelReview? ParsePasted(string text)
    {
        if (Parse(text) is { } review)
        {
            return review with { IsPasted = true, Text = text };
        }

        var isPrompt = text.Contains(ReviewFormat.Request, StringComparison.Ordinal)
            || text.Contains(CritiquePrompt.Request, StringComparison.Ordinal);
        if (isPrompt || string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        return new ModelReview(Marks: [], Dives: [], Best: null, Next: "")
        {
            IsPasted = true,
            IsTextOnly = true,
            Text = text,
        };
    }

    /// <summary>Lists the comments in a text, a list, or objects such as <c>{"priority": 1, "text": "…"}</c>.</summary>
    private static IEnumerable<string> ListComments(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => [value.GetString()!],
        JsonValueKind.Array => value.EnumerateArray().SelectMany(ListComments),
        JsonValueKind.Object =>
            [string.Join('\n', value.EnumerateObject().SelectMany(property => ListComments(property.Value)))],
        _ => [],
    };

    /// <summary>Reads each entry by itself, so that one in another shape doesn't spoil the rest.</summary>
    private static List<Entry> ListEntries(JsonElement list)
    {
        if (list.ValueKind != JsonValueKind.Array)
        {
            return [];
        }

        return
        [
            .. from item in list.EnumerateArray()
               where item.ValueKind == JsonValueKind.Object
               select new Entry(ReadText(item, "id"), ReadText(item, "quote"), ReadText(item, "level")),
        ];
    }

    private static string ReadText(JsonElement entry, string name) => entry.EnumerateObject()
        .Where(property => property.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
        .SelectMany(property => ListComments(property.Value))
        .FirstOrDefault("");

    private ModelReview Validate(Reply reply)
    {
        var points = Verify(reply.Points, 'p', round.Script.Points.Length);
        var flags = Verify(reply.Flags, 'f', round.Script.Flags.Length);
        var dives = Verify(reply.Dives, 'd', round.Script.Dives.Length);
        var pointMarks = points.Where(mark => mark.Proof is not null)
            .DistinctBy(mark => mark.Proof!.Quote, StringComparer.OrdinalIgnoreCase)
            .Select(ToPointMark);
        var flagMarks = flags.Where(mark => mark.Proof is not null)
            .Select(mark => KeyValuePair.Create(GradeEvidence.FormatFlagId(mark.Index), mark.Proof!));
        var marks = pointMarks.Concat(flagMarks);

        // The level "NONE" isn't in Levels, so its index is -1, which is GradedDive.None.
        var picks = from mark in dives
                    where mark.Level == "NONE" || (mark.Proof is not null && Levels.Contains(mark.Level))
                    select new DivePick(mark.Index, Levels.IndexOf(mark.Level)) { Proof = mark.Proof };
        var comments = ListComments(reply.Critique).Where(comment => !string.IsNullOrWhiteSpace(comment));
        return new ModelReview(marks.ToImmutableDictionary(StringComparer.Ordinal), [.. picks], Best: null, Next: "")
        {
            Critique = [.. comments],
            Opinion = string.Join(' ', ListComments(reply.Opinion)).Trim(),
            UnverifiedQuotes = points.Concat(flags).Concat(dives)
                .Count(mark => mark is { Proof: null, Level: not "NONE" }),
        };
    }

    private KeyValuePair<string, GradeEvidence> ToPointMark(Mark mark)
    {
        var point = round.Script.Points[mark.Index];
        var line = round.Lines.FirstOrDefault(line => line.Number == mark.Proof!.Line);
        var isHelped = !round.IsAssistantLed && RuleFindings.IsHelped(round, point, line);
        var proof = mark.Proof! with { IsHelped = isHelped };
        return new($"{RuleFindings.GetPosition(point)}", proof);
    }

    /// <summary>The first entry for each ID that exists, such as <c>p1</c> for index 0.</summary>
    private List<Mark> Verify(JsonElement list, char kind, int count)
    {
        var entries = ListEntries(list);
        return
        [
            .. from index in Enumerable.Range(0, count)
               let id = ReviewFormat.FormatId(kind, index)
               let entry = entries.Find(entry => id.Equals(entry.Id, StringComparison.OrdinalIgnoreCase))
               where entry is not null
               let level = entry.Level.Split('-', ' ')[0].ToUpperInvariant()
               select new Mark(index, FindEvidence(entry.Quote), level),
        ];
    }

    private GradeEvidence? FindEvidence(string text)
    {
        var quote = text.ReplaceLineEndings(" ").Trim(' ', '.', ',', '…');
        if (round.IsAssistantLed)
        {
            // The conversation was in the assistant's chat, so there's nothing to verify a quote against.
            return quote.Length > 0 ? new(Line: null, quote, IsHelped: false, EvidenceSource.Model) : null;
        }

        if (!GradeEvidence.IsLongEnough(quote))
        {
            return null;
        }

        foreach (var (line, verifier) in _sources)
        {
            if (verifier.Contains(quote))
            {
                return new GradeEvidence(line?.Number, quote, IsHelped: false, EvidenceSource.Model);
            }
        }

        return null;
    }

    private sealed record Reply(
        JsonElement Critique, JsonElement Opinion, JsonElement Points, JsonElement Flags, JsonElement Dives);

    private sealed record Entry(string Id, string Quote, string Level);

    private sealed record Mark(int Index, GradeEvidence? Proof, string Level);
}

using System.Collections.Immutable;
using System.Text.Json;
using System.Text.RegularExpressions;
using Interview.Mocks.Conversation;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Prompts;

/// <summary>Parses a model's review and drops every entry whose quote isn't in the candidate's line.</summary>
internal sealed partial class AiReviewParser(Round round)
{
    private const int MaxWords = 30;
    private const int MaxAdviceWords = 20;
    private const int MaxAdviceLength = 200;

    private static readonly List<string> Levels = ["mid", "senior", "staff"];

    [GeneratedRegex("[0-9]+([.,][0-9]+)*", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Number { get; }

    /// <summary>
    /// Parses JSON that may be in a code fence or surrounded by text. Returns null if none of it is valid.
    /// </summary>
    public ModelReview? Parse(string text)
    {
        var (start, end) = (text.IndexOf('{', StringComparison.Ordinal), text.LastIndexOf('}') + 1);
        try
        {
            var answer = start < 0 || end <= start
                ? null
                : JsonSerializer.Deserialize<Answer>(text[start..end], JsonSerializerOptions.Web);
            var review = answer is null ? null : Validate(answer);
            return review is { Marks.IsEmpty: true, Dives.IsEmpty: true, Next: "" } ? null : review;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private ModelReview Validate(Answer answer)
    {
        var points = from entry in ListValidEntries(answer.Points, 'p', round.Script.Points.Length)
                     let place = RuleFindings.GetPosition(round.Script.Points[entry.Index])
                     where entry.Proof is not null
                     let isHelped = entry.Proof.IsHelped || RoundGrader.IsHelped(round, place, entry.Proof.Line)
                     select KeyValuePair.Create($"{place}", entry.Proof with { IsHelped = isHelped });
        var flags = from entry in ListValidEntries(answer.Flags, 'f', round.Script.Flags.Length)
                    where entry.Proof is not null
                    select KeyValuePair.Create(
                        RoundGrader.FormatFlagId(entry.Index), entry.Proof with { IsHelped = false });
        var dives = from entry in ListValidEntries(answer.Dives, 'd', round.Script.Dives.Length)
                    where entry.Level == "none" || (entry.Proof is not null && Levels.Contains(entry.Level))
                    select new DivePick(entry.Index, Levels.IndexOf(entry.Level));
        return new ModelReview(
            points.DistinctBy(point => point.Value.Quote, StringComparer.OrdinalIgnoreCase).Concat(flags)
                .ToImmutableDictionary(StringComparer.Ordinal),
            [.. dives],
            Best: null,
            SanitizeAdvice(answer.Next ?? ""));
    }

    /// <summary>The distinct entries whose IDs exist, such as <c>p1</c> for index 0.</summary>
    private IEnumerable<(int Index, GradeEvidence? Proof, string Level)> ListValidEntries(
        Entry?[]? entries, char letter, int count) => (
        from entry in entries ?? []
        from index in Enumerable.Range(0, count)
        where entry?.Id == MockBrief.FormatId(letter, index)
        select (Index: index, Proof: FindEvidence(entry), Level: entry.Level ?? "")).DistinctBy(entry => entry.Index);

    private GradeEvidence? FindEvidence(Entry? entry) =>
        entry?.Quote is { } quote
        && CandidatePassage.CountWords(quote) is >= CandidatePassage.MinWords and <= MaxWords
        && round.Lines.FirstOrDefault(line => line.Number == entry.Line) is { IsCandidates: true } line
        && new QuoteVerifier([line.Words]).Contains(quote)
            ? new GradeEvidence(line.Number, quote.Trim().Trim('"', '“', '”'), entry.Help == true, EvidenceSource.Model)
            : null;

    /// <summary>Keeps the advice only if it's one short, plain sentence with no invented numbers.</summary>
    private string SanitizeAdvice(string next)
    {
        var known = round.OwnWords.Select(words => words.Text).Append(MockBrief.Serialize(round))
            .SelectMany(text => Number.Matches(text)).Select(match => match.Value);
        var isPlain = next.Length <= MaxAdviceLength && CandidatePassage.CountWords(next) <= MaxAdviceWords
            && !next.Any(letter => char.IsControl(letter) || "<>[]`*#".Contains(letter, StringComparison.Ordinal))
            && !next.Contains("://", StringComparison.Ordinal)
            && !Number.Matches(next).Select(match => match.Value).Except(known, StringComparer.Ordinal).Any();
        return isPlain && !ClaimDetector.HasPraise(next) && !ClaimDetector.HasRunClaim(next) ? next.Trim() : "";
    }

    private sealed record Answer(Entry?[]? Points, Entry?[]? Flags, Entry?[]? Dives, string? Next);

    private sealed record Entry(string? Id, int? Line, string? Quote, bool? Help, string? Level);
}

using System.Collections.Immutable;
using Interview.Data.Upgrades.FrozenReports.Estimates;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>What the rules detected in a session.</summary>
/// <param name="Points">The points of the rubric that were met.</param>
/// <param name="OpenFlags">The red flags that the candidate didn't retract when challenged.</param>
/// <param name="Drills">The drills that were thrown, in order.</param>
internal sealed record RuleFindings(
    IReadOnlyDictionary<MockPlace, MatchedQuote> Points,
    ImmutableArray<OpenFlag> OpenFlags,
    ImmutableArray<DrillAnswer> Drills)
{
    /// <summary>Anything shorter is just a buzzword, unless it answers a question.</summary>
    private const int MinWords = 4;

    public static RuleFindings Collect(OldMock oldMock)
    {
        ImmutableArray<DrillAnswer> drills =
            [.. oldMock.ListAsked(OldCueKind.Curveball).Select(number => GetDrillAnswer(oldMock, number))];
        var points = from point in oldMock.Script.Points
                     let evidence = FindEvidence(oldMock, point) ?? FindInDrills(point, drills)
                     where evidence is not null
                     select KeyValuePair.Create(MockPlace.Of(point), evidence);
        return new RuleFindings(points.ToDictionary(), [.. ListOpenFlags(oldMock)], drills);
    }

    /// <summary>The evidence for a point: the first unprompted statement, or else the first prompted one.</summary>
    private static MatchedQuote? FindEvidence(OldMock oldMock, RubricPoint point)
    {
        var question = FindQuestionAbout(oldMock, point);
        var lines = oldMock.Lines.Where(line => line.IsCandidates);
        var documents = oldMock.Written;

        var isDrillOnly = oldMock.IsLegacy && point.Stage == oldMock.LastStage;
        if (isDrillOnly)
        {
            lines = lines.Where(line =>
                line.RepliesTo?.Cue!.Move is OldCueKind.Curveball or OldCueKind.Run or OldCueKind.Price);
            documents = [];
        }

        var spoken = from line in lines
                     where line.Stated.Length >= MinWords || line.RepliesTo is not null
                     where IsHeard(line.Stated)
                     select new MatchedQuote(line, ExtractQuote(point.Heard, line.Stated), IsHelped(line, question));
        var written = from document in documents
                      from sentence in document.Sentences
                      where sentence.Length >= MinWords && IsHeard(sentence)
                      select new MatchedQuote(Line: null, sentence.Text, IsHelped: question is not null);
        return spoken
            .Concat(written)
            .Concat(FindInEstimates(oldMock, point, question))
            .Concat(FindInQuestions(oldMock, point))
            .MinBy(quote => quote.IsHelped);

        bool IsHeard(Utterance text) =>
            oldMock.IsLegacy ? point.Heard.AreIn(text) : oldMock.Listener.Detects(point, text);
    }

    /// <summary>The answer to a drill so far.</summary>
    private static DrillAnswer GetDrillAnswer(OldMock oldMock, int number)
    {
        var drill = oldMock.Script.Drills[number];
        var holdsLine = oldMock.GetLines(OldCueKind.Holds).FirstOrDefault(line => line.Cue!.Number == number);
        var fixes = new Phrases(oldMock.Keys.ListFixes(number).SelectMany(fix => fix.Heard.Written));
        var beforeHolds = oldMock.Lines.Where(line => line.IsCandidates && line.Number < holdsLine?.Number).ToList();

        var cause = FindFirstMatch(drill.Cause, ListReplies(OldCueKind.Curveball));

        var fixLines = ListReplies(OldCueKind.Curveball, OldCueKind.Run).Concat(beforeHolds).Where(StatesFix);
        var fixQuote = FindFirstMatch(fixes, fixLines);
        if (fixQuote is null && beforeHolds.Count > 0)
        {
            fixQuote = new MatchedQuote(beforeHolds[^1], beforeHolds[^1].Words, IsHelped: false);
        }

        var priceLines = ListReplies(OldCueKind.Curveball).Where(StatesFix)
            .Concat(ListReplies(OldCueKind.Run, OldCueKind.Price));
        return new DrillAnswer(number, cause, fixQuote, FindFirstMatch(drill.Price, priceLines));

        bool StatesFix(OldLine line) => fixes.AreAffirmedIn(line.Stated);

        IEnumerable<OldLine> ListReplies(params OldCueKind[] moves) => oldMock.Lines.Where(line =>
            line is { IsCandidates: true, RepliesTo.Cue: { } cue } && moves.Contains(cue.Move) && cue.Number == number);

        MatchedQuote? FindFirstMatch(Phrases phrases, IEnumerable<OldLine> lines) => lines
            .Where(
                line => oldMock.IsLegacy ? phrases.AreIn(line.Stated) : oldMock.Listener.Detects(phrases, line.Stated))
            .Select(line => new MatchedQuote(line, ExtractQuote(phrases, line.Stated), IsHelped: false))
            .FirstOrDefault();
    }

    /// <summary>The estimates that meet a point, or null unless all of them are in the right range.</summary>
    public static MatchedQuote? FindEstimates(OldMock oldMock, RubricPoint point) =>
        FindInEstimates(oldMock, point, FindQuestionAbout(oldMock, point)).FirstOrDefault();

    private static OldLine? FindQuestionAbout(OldMock oldMock, RubricPoint point) => oldMock
        .GetLines(OldCueKind.Point, OldCueKind.LastPoint)
        .FirstOrDefault(line => line.Cue!.About == $"{MockPlace.Of(point)}");

    private static bool IsHelped(OldLine line, OldLine? question) => line.Number > question?.Number
        || line.RepliesTo?.Cue!.Move is OldCueKind.Flag or OldCueKind.Easier or OldCueKind.Then or OldCueKind.Number;

    /// <summary>Matches once all of a point's numbers have been stated. The last one completes it.</summary>
    private static IEnumerable<MatchedQuote> FindInEstimates(OldMock oldMock, RubricPoint point, OldLine? question)
    {
        var sentences = ListSentences(oldMock);
        var found = point.Numbers
            .Select(number => oldMock.IsLegacy
                ? sentences.FirstOrDefault(entry => LegacyEstimateChecker.Matches(entry.Sentence, number))
                : EstimateChecker.FindCorrect(oldMock, number)?.Source ?? default)
            .ToList();
        if (found.Count > 0 && found.TrueForAll(entry => entry.Sentence is not null))
        {
            var line = found.Select(entry => entry.Line).MaxBy(transcriptLine => transcriptLine?.Number);
            var quote = string.Join(' ', found.Select(entry => entry.Sentence.Text).Distinct(StringComparer.Ordinal));
            var isHelped = line is null ? question is not null : IsHelped(line, question);
            yield return new MatchedQuote(line, quote, isHelped);
        }
    }

    /// <summary>The candidate's spoken sentences, and then the written ones, which have no line.</summary>
    private static IEnumerable<(OldLine? Line, Utterance Sentence)> ListSentences(OldMock oldMock)
    {
        foreach (var line in oldMock.Lines.Where(line => line.IsCandidates))
        {
            foreach (var sentence in line.Stated.Sentences)
            {
                yield return (line, sentence);
            }
        }

        foreach (var sentence in oldMock.Written.SelectMany(document => document.Sentences))
        {
            yield return (null, sentence);
        }
    }

    private static IEnumerable<MatchedQuote> FindInQuestions(OldMock oldMock, RubricPoint point) =>
        from answer in oldMock.GetLines(OldCueKind.Answer)
        where answer.Cue!.Subjects.Intersect(point.Intents, StringComparer.Ordinal).Any()
        let question = oldMock.Lines.LastOrDefault(line => line.IsCandidates && line.Number < answer.Number)
        where question is not null
        let isHinted = oldMock.GetLines(OldCueKind.Hint).Any(
            hint => hint.Number < answer.Number && point.Intents.Contains(hint.Cue!.About, StringComparer.Ordinal))
        select new MatchedQuote(question, question.Words, isHinted);

    /// <summary>A point such as "Says what it costs" must be met in at least half of the drills.</summary>
    private static MatchedQuote? FindInDrills(RubricPoint point, ImmutableArray<DrillAnswer> drills)
    {
        var evidence = drills.Select(answer => point.Drills switch
        {
            DrillPart.Cause => answer.Cause,
            DrillPart.Fix => answer.Fix,
            DrillPart.Price => answer.Price,
            _ => null,
        }).OfType<MatchedQuote>().ToList();
        return evidence.Count * 2 >= drills.Length ? evidence.FirstOrDefault() : null;
    }

    private static IEnumerable<OpenFlag> ListOpenFlags(OldMock oldMock) =>
        from challenge in oldMock.GetLines(OldCueKind.Flag).DistinctBy(line => line.Cue!.Number)
        let flag = oldMock.Script.Flags.ElementAtOrDefault(challenge.Cue!.Number)
        let statement = oldMock.Lines.LastOrDefault(line => line.IsCandidates && line.Number < challenge.Number)
        where flag is not null && statement is not null && !WasRetracted(oldMock, challenge.Cue!)
        let heard = oldMock.Keys.GetFlagPhrases(challenge.Cue!.Number, "heard")
        select new OpenFlag(
            challenge.Cue!.Number,
            flag,
            new MatchedQuote(statement, ExtractQuote(heard, statement.Stated), IsHelped: false));

    private static bool WasRetracted(OldMock oldMock, OldCue challenge) => oldMock.Lines
        .Where(line => line.IsCandidates)
        .Where(line => line.RepliesTo?.Cue is { Move: OldCueKind.Flag } cue && cue.About == challenge.About)
        .Any(line => oldMock.Keys.GetFlagPhrases(challenge.Number, "unless").AreIn(line.Stated));

    /// <summary>The sentence that contains a phrase, or all sentences if it spans several.</summary>
    private static string ExtractQuote(Phrases phrases, Utterance message) =>
        (message.Sentences.FirstOrDefault(sentence => sentence.Length >= MinWords && phrases.AreIn(sentence))
            ?? message).Text;
}

/// <summary>A quote from the candidate that serves as evidence.</summary>
/// <param name="Line">The transcript line, or null if the quote was written or drawn.</param>
/// <param name="Quote">The quoted text, or empty for a fix submitted through the form.</param>
/// <param name="IsHelped">Whether the interviewer prompted the candidate on this point.</param>
internal sealed record MatchedQuote(OldLine? Line, string Quote, bool IsHelped);

/// <summary>A red flag that the candidate never retracted.</summary>
/// <param name="Number">The flag's index in the script.</param>
/// <param name="Said">The quote that raised the flag.</param>
internal sealed record OpenFlag(int Number, RedFlag Flag, MatchedQuote Said);

/// <summary>The parts of a candidate's answer to a drill. Missing parts are null.</summary>
/// <param name="Number">The drill's index in its stage.</param>
/// <param name="Cause">The cause, if it was stated before the run was shown.</param>
/// <param name="Fix">The fix, in a session from data format 3.</param>
/// <param name="Price">The fix's trade-off.</param>
internal sealed record DrillAnswer(int Number, MatchedQuote? Cause, MatchedQuote? Fix, MatchedQuote? Price);

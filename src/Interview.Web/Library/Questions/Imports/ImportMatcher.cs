using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Exchange;
using Interview.Exchange.Items;
using Interview.Exchange.Spreadsheets;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>
/// Pairs a file's rows with the team's questions. A row updates one only if it has the same ID or the same prompt.
/// </summary>
/// <param name="columnParts">The keys and sections of a question that the file has a column for.</param>
internal sealed class ImportMatcher(
    OwnQuestions parser, IEnumerable<TeamQuestion> teamQuestions, IReadOnlySet<string> columnParts)
{
    private readonly List<TeamQuestion> _teamQuestions = [.. teamQuestions];
    private readonly HashSet<string> _matchedIds = [with(StringComparer.Ordinal)];
    private readonly Dictionary<ImportRow, Question?[]> _conversions = [];

    public void Match(IReadOnlyList<ImportRow> rows, CancellationToken cancel)
    {
        // A question without a key isn't whole yet, so it's matched once it has one.
        rows = [.. rows.Where(row => !row.LacksKey)];
        var active = _teamQuestions.Where(teamQuestion => teamQuestion.State != TeamQuestionState.Retired)
            .Select(teamQuestion => teamQuestion.Question).ToList();
        var retired = _teamQuestions.Where(teamQuestion => teamQuestion.State == TeamQuestionState.Retired)
            .Select(teamQuestion => teamQuestion.Question).ToList();
        MatchSame(rows, active, Update, cancel);
        MatchSame(rows, retired, KeepRetired, cancel);
        SuggestSimilar(rows, active, cancel);
    }

    private static string[] ListOptions(Question question) =>
        question is ChoiceQuestion choice ? [.. choice.Options.Select(option => option.Text.Plain)] : [];

    private static string GetFirstLine(Question question) => question.Prompt.Plain.Split('\n', 2)[0];

    private static string GetAnswers(Question question) =>
        question is OpenQuestion open ? open.ModelAnswer.Plain : string.Join('\n', ListOptions(question));

    /// <summary>Whether the title is only the start of the prompt.</summary>
    public static bool IsUntitled(Question question)
    {
        var words = question.Prompt.Plain.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        return string.Join(' ', words).StartsWith(question.Title.TrimEnd('…'), StringComparison.Ordinal);
    }

    /// <summary>Tells apart questions with a generic prompt, such as "Which of these is true?"</summary>
    private static bool ShareAtLeastHalfOfOptions(Question a, Question b)
    {
        var first = ListOptions(a);
        var second = ListOptions(b);
        if (first.Length == 0 || second.Length == 0)
        {
            return true;
        }

        var sharedCount = first.Count(second.ToHashSet(StringComparer.OrdinalIgnoreCase).Contains);
        return 2 * sharedCount >= Math.Max(first.Length, second.Length);
    }

    /// <summary>In a set's folder, a file's ID counts first, unless only another question has its text.</summary>
    private static bool IsFileOf(Question question, ImportRow row, ILookup<string, Question> byText) =>
        row.PathsInSet.Count > 0
        && byText[OwnQuestions.GetTextWithoutId(row.Original)].DefaultIfEmpty(question).Contains(question);

    private void MatchSame(
        IReadOnlyList<ImportRow> rows,
        List<Question> existing,
        Action<ImportRow, Question> pair,
        CancellationToken cancel)
    {
        var byFirstLine = existing.ToLookup(GetFirstLine, StringComparer.Ordinal);
        var byId = existing.ToLookup(question => question.Id, StringComparer.Ordinal);
        var byText = existing.ToLookup(OwnQuestions.GetTextWithoutId, StringComparer.Ordinal);

        // Exact copies go first, so that a row that was copied with its ID can't take the place of its original.
        MatchEach(row => byId[row.IdInFile ?? ""].Where(question => IsFileOf(question, row, byText)));
        MatchBy(OwnQuestions.GetTextWithoutId, (_, _) => true);
        MatchBy(question => question.Prompt.Html + GetAnswers(question), (_, _) => true);
        MatchEach(row => byId[row.IdInFile ?? ""]);
        MatchBy(question => question.Prompt.Html, ShareAtLeastHalfOfOptions);

        void MatchBy(Func<Question, string> key, Func<Question, Question, bool> isSame)
        {
            var candidates = existing.ToLookup(key, StringComparer.Ordinal);
            MatchEach(row =>
                from version in ListVersions(row, byFirstLine[GetFirstLine(row.Original)])
                from other in candidates[key(version)]
                where isSame(version, other)
                where version.Kind == row.Original.Kind || version.Kind == other.Kind
                select other);
        }

        void MatchEach(Func<ImportRow, IEnumerable<Question>> listCandidates)
        {
            var unmatchedCount = existing.Count(question => !_matchedIds.Contains(question.Id));
            foreach (var row in rows.Where(row => row.Match is null).TakeWhile(_ => unmatchedCount > 0))
            {
                cancel.ThrowIfCancellationRequested();
                if (listCandidates(row).FirstOrDefault(other => !_matchedIds.Contains(other.Id)) is { } match)
                {
                    _matchedIds.Add(match.Id);
                    unmatchedCount--;
                    pair(row, match);
                }
            }
        }
    }

    private void SuggestSimilar(IReadOnlyList<ImportRow> rows, List<Question> existing, CancellationToken cancel)
    {
        var finder = new SimilarQuestionFinder(existing.Where(question => !_matchedIds.Contains(question.Id)));
        foreach (var row in rows.Where(row => row.Match is null))
        {
            cancel.ThrowIfCancellationRequested();
            if (finder.TakeClosest(row.Original) is { } similar)
            {
                row.Match = new ImportMatch(similar, Merge(row, similar));
            }
        }
    }

    private static void KeepRetired(ImportRow row, Question match) =>
        row.Match = new ImportMatch(match, match) { IsSame = true, IsRetired = true };

    private void Update(ImportRow row, Question match) =>
        row.Match = new ImportMatch(match, Merge(row, match)) { IsSame = true };

    /// <summary>Lists the row as each kind, because the team may have changed its kind since the last import.</summary>
    private IEnumerable<Question> ListVersions(ImportRow row, IEnumerable<Question> candidates)
    {
        yield return row.Original;

        // Converting is slow, and few rows need it. Only a cloze's first line changes with its kind.
        if (row.Original.Kind != ItemKind.Cloze && candidates.All(candidate => candidate.Kind == row.Original.Kind))
        {
            yield break;
        }

        if (!_conversions.TryGetValue(row, out var conversions))
        {
            conversions = [.. ListOtherKinds(row.Original).Select(kind => ConvertTo(kind, row))];
            _conversions[row] = conversions;
        }

        foreach (var conversion in conversions.OfType<Question>())
        {
            yield return conversion;
        }
    }

    private static IEnumerable<string> ListOtherKinds(Question question) =>
        question is DrillQuestion or CodeQuestion ? [] : QuestionSource.ListKinds(question.Source).Skip(1);

    private Question? ConvertTo(string kind, ImportRow row) =>
        parser.Parse(row.Original.Id, QuestionSource.ChangeKind(row.Original.Source, kind)).Question;

    private Question Merge(ImportRow row, Question match)
    {
        var imported = row.Original;

        // A set's folder has the whole text of each question.
        if (row.PathsInSet.Count > 0)
        {
            return parser.Parse(
                match.Id, imported.Source.Replace(imported.Id, match.Id, StringComparison.Ordinal)).Question!;
        }

        var converted = ListVersions(row, [match]).FirstOrDefault(version => version.Kind == match.Kind);
        if (converted is not null && !columnParts.Contains(ColumnParts.Kind))
        {
            var keepsTeamKind = imported is OpenQuestion || GetAnswers(converted) == GetAnswers(match);
            if (keepsTeamKind)
            {
                imported = converted;
            }
        }

        var clearableParts = columnParts.ToHashSet(StringComparer.Ordinal);

        // Only an open question has a rubric section. Any other kind keeps its rubric in its explanation.
        if (imported is not OpenQuestion && clearableParts.Contains(ColumnParts.Heading(Sections.Rubric)))
        {
            clearableParts.Add(ColumnParts.Heading(Sections.Why));
        }

        var ignored = ListDefaultedKeys(imported, match).ToHashSet(StringComparer.Ordinal);
        var merged = new SourceMerge(ignored, clearableParts).Merge(match, imported);
        return parser.Parse(match.Id, merged).Question
            ?? parser.Parse(match.Id, QuestionSource.SetField(imported.Source, "id", match.Id)).Question!;
    }

    /// <summary>Lists the keys that the import filled in itself.</summary>
    private IEnumerable<string> ListDefaultedKeys(Question imported, Question match)
    {
        yield return "id:";
        if (imported.Topic == OwnQuestionImporter.Defaults.Topic)
        {
            yield return "topic:";
        }

        if (imported.Level == OwnQuestionImporter.Defaults.Level && !columnParts.Contains(Label.Level))
        {
            yield return Label.Level;
        }

        var keepsOwnTitle = IsUntitled(imported) && !IsUntitled(match) && !columnParts.Contains(ColumnParts.Title);

        // Up to data format 5, a shortened title had no ellipsis.
        var onlyAddsEllipsis = imported.Title == $"{match.Title}…";
        if (keepsOwnTitle || onlyAddsEllipsis)
        {
            yield return ColumnParts.Title;
        }
    }
}

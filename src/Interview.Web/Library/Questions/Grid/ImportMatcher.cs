using Interview.Data.Questions;
using Interview.Exchange;
using Interview.Exchange.Spreadsheets;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Open;
using Interview.Web.Library.Questions.Own;

namespace Interview.Web.Library.Questions.Grid;

/// <summary>
/// Pairs a file's rows with the team's questions. A row updates one only if it has the same ID or the same prompt.
/// </summary>
internal sealed class ImportMatcher(OwnQuestions parser, IReadOnlyList<Question> existing, SheetLayout? layout)
{
    private readonly HashSet<string> _matched = new(StringComparer.Ordinal);
    private readonly Dictionary<GridRow, Question?[]> _conversions = [];

    public void Match(IReadOnlyList<GridRow> rows, CancellationToken cancel)
    {
        // Exact copies go first, so that a row that was copied with its ID can't take the place of its original.
        MatchBy(OwnQuestions.GetTextWithoutId, (_, _) => true);
        MatchBy(question => question.Prompt.Html + GetAnswers(question), (_, _) => true);
        MatchById(rows, cancel);
        MatchBy(question => question.Prompt.Html, ShareOptions);
        SuggestSimilar(rows, cancel);

        void MatchBy(Func<Question, string> key, Func<Question, Question, bool> isSame)
        {
            var candidates = existing.ToLookup(key, StringComparer.Ordinal);
            foreach (var row in ListUnmatched(rows))
            {
                cancel.ThrowIfCancellationRequested();
                var matches = ListVersions(row).SelectMany(version => candidates[key(version)]
                    .Where(other => !_matched.Contains(other.Id) && isSame(version, other)
                        && (version.Kind == row.Original.Kind || version.Kind == other.Kind)));
                if (matches.FirstOrDefault() is { } match)
                {
                    Update(row, match);
                }
            }
        }
    }

    private static string[] ListOptions(Question question) =>
        question is ChoiceQuestion choice ? [.. choice.Options.Select(option => option.Text.Plain)] : [];

    private static string GetAnswers(Question question) =>
        question is OpenQuestion open ? open.ModelAnswer.Plain : string.Join('\n', ListOptions(question));

    private static bool IsUntitled(Question question) =>
        question.Prompt.Plain.StartsWith(question.Title, StringComparison.Ordinal);

    /// <summary>Tells apart questions with a generic prompt, such as "Which of these is true?"</summary>
    private static bool ShareOptions(Question a, Question b)
    {
        var first = ListOptions(a);
        var second = ListOptions(b);
        if (first.Length == 0 || second.Length == 0)
        {
            return true;
        }

        var shared = first.Count(second.ToHashSet(StringComparer.OrdinalIgnoreCase).Contains);
        return 2 * shared >= Math.Max(first.Length, second.Length);
    }

    private IEnumerable<GridRow> ListUnmatched(IReadOnlyList<GridRow> rows) =>
        rows.Where(row => row.Match is null && _matched.Count < existing.Count);

    private void MatchById(IReadOnlyList<GridRow> rows, CancellationToken cancel)
    {
        var byId = existing.ToDictionary(question => question.Id, StringComparer.Ordinal);
        foreach (var row in ListUnmatched(rows))
        {
            cancel.ThrowIfCancellationRequested();
            if (row.IdInFile is { } id && !_matched.Contains(id) && byId.TryGetValue(id, out var match))
            {
                Update(row, match);
            }
        }
    }

    private void SuggestSimilar(IReadOnlyList<GridRow> rows, CancellationToken cancel)
    {
        var finder = new SimilarQuestionFinder(existing.Where(question => !_matched.Contains(question.Id)));
        foreach (var row in ListUnmatched(rows))
        {
            cancel.ThrowIfCancellationRequested();
            if (finder.TakeClosest(row.Original) is { } similar)
            {
                row.Match = new ImportMatch(similar, Merge(row, similar));
            }
        }
    }

    private void Update(GridRow row, Question match)
    {
        _matched.Add(match.Id);
        row.Match = new ImportMatch(match, Merge(row, match));
        row.AcceptMatch();
    }

    /// <summary>Lists the row as each kind, because the team may have changed its kind since the last import.</summary>
    private IEnumerable<Question> ListVersions(GridRow row)
    {
        yield return row.Original;
        if (!_conversions.TryGetValue(row, out var conversions))
        {
            _conversions[row] = conversions = [.. row.Kinds.Skip(1)
                .Select(kind => parser.Parse(row.Original.Id, new RowEdit(kind).Apply(row)).Question)];
        }

        foreach (var conversion in conversions.OfType<Question>())
        {
            yield return conversion;
        }
    }

    private Question Merge(GridRow row, Question match)
    {
        var imported = row.Original;
        var converted = ListVersions(row).FirstOrDefault(version => version.Kind == match.Kind);
        if (converted is not null && !HasColumn(ColumnRole.Type)
            && (imported is OpenQuestion || GetAnswers(converted) == GetAnswers(match)))
        {
            imported = converted;
        }

        var merged = SourceMerge.Merge(match, imported, ListDefaultedKeys(imported, match));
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

        if (imported.Level == OwnQuestionImporter.Defaults.Level && !HasColumn(ColumnRole.Level))
        {
            yield return "level:";
        }

        if (IsUntitled(imported) && !IsUntitled(match))
        {
            yield return "title:";
        }
    }

    private bool HasColumn(ColumnRole role) => layout?.Roles.Contains(role) == true;
}

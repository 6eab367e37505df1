using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Exchange.FreeText;
using Interview.Questions;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>The questions that a team has before an import, and where each came from.</summary>
internal sealed partial record ExistingQuestions(
    IReadOnlyList<TeamQuestion> TeamQuestions, IReadOnlyDictionary<string, TeamQuestionOrigin> Origins)
{
    public static ExistingQuestions None { get; } = new([], ImmutableDictionary<string, TeamQuestionOrigin>.Empty);

    /// <summary>The team's question sets.</summary>
    public IReadOnlyList<SetOverview> Sets { get; init; } = [];

    /// <summary>Lists the questions that no row has claimed.</summary>
    public IEnumerable<TeamQuestion> ListUnmatched(IEnumerable<ImportRow> rows)
    {
        var matched = rows.Select(row => row.Match?.Existing.Id).ToHashSet(StringComparer.Ordinal);
        return TeamQuestions.Where(teamQuestion => !matched.Contains(teamQuestion.Question.Id));
    }

    /// <summary>Lists the questions that came from an earlier version of the file, and aren't in this one.</summary>
    /// <remarks>An earlier version has the same name, or its import added a question that this file has.</remarks>
    public List<Question> ListMissing(ImportPreview preview)
    {
        // A set's own summary names the rows that it loses.
        if (preview.SetText is not null)
        {
            return [];
        }

        // A row that was skipped or hidden, or lacks its key, is still in the file.
        var unusedLines = new Lazy<HashSet<string>>(() => preview.Unused
            .SelectMany(text => text.Source.Text.Split('\n'))
            .Select(TextSyntax.GetText)
            .Concat(preview.Rows.Where(row => row.LacksKey).Select(row => row.Original.Prompt.Plain.Split('\n')[0]))
            .ToHashSet(StringComparer.Ordinal));
        var idsInFile = preview.Rows.Select(row => row.Existing?.Id).OfType<string>()
            .ToHashSet(StringComparer.Ordinal);
        var importTimes = idsInFile.Select(id => Origins.GetValueOrDefault(id)?.AddedAt).ToHashSet();
        var name = RemoveCopyNumber(preview.File.Name);
        var activeQuestions = TeamQuestions.Where(teamQuestion => teamQuestion.State != TeamQuestionState.Retired)
            .Select(teamQuestion => teamQuestion.Question);
        return [.. activeQuestions.Where(question => IsFromEarlierVersion(question) && !IsInFile(question))];

        bool IsInFile(Question question) =>
            idsInFile.Contains(question.Id) || unusedLines.Value.Contains(question.Prompt.Plain.Split('\n')[0]);

        bool IsFromEarlierVersion(Question question) =>
            Origins.GetValueOrDefault(question.Id) is { } origin && IsSameFile(origin);

        bool IsSameFile(TeamQuestionOrigin origin) =>
            importTimes.Contains(origin.AddedAt) || (origin.FileName is { } other && RemoveCopyNumber(other) == name);
    }

    // A browser saves the second download of "backend.csv" as "backend (1).csv".
    private static string RemoveCopyNumber(string fileName) =>
        CopyNumberRegex().Replace(Path.GetFileNameWithoutExtension(fileName), "");

    [GeneratedRegex(@" ?\([0-9]+\)$", RegexOptions.NonBacktracking)]
    private static partial Regex CopyNumberRegex();
}

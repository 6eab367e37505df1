using Interview.Data.Hiring.Assessing;
using Interview.Questions;

namespace Interview.Data.Hiring.Reports;

/// <summary>All answers to one question, as parallel lists.</summary>
/// <remarks>The item analysis makes many passes, which are slow over objects that are scattered in memory.</remarks>
internal sealed class AnswerColumns
{
    private readonly List<(int Answer, RichText Option)> _picks = [];

    public List<AttemptItem> Items { get; } = [];

    public List<double?> Scores { get; } = [];

    public List<double> RestScores { get; } = [];

    public List<TimeSpan> Times { get; } = [];

    public int Misscored { get; private set; }

    public int Count => Items.Count;

    public static IEnumerable<AnswerColumns> GroupByQuestion(IEnumerable<GradedAttempt> attempts)
    {
        var questions = new Dictionary<string, AnswerColumns>(StringComparer.Ordinal);
        foreach (var attempt in attempts)
        {
            foreach (var answer in attempt.Answers)
            {
                if (!questions.TryGetValue(answer.ContentHash, out var columns))
                {
                    columns = new AnswerColumns();
                    questions.Add(answer.ContentHash, columns);
                }

                columns.Add(answer);
            }
        }

        return questions.Values;
    }

    /// <summary>Lists the answers' indexes, strongest candidate first. Many tie, so it sorts groups.</summary>
    public int[] OrderByStrength() =>
    [
        .. Enumerable.Range(0, Count)
            .GroupBy(answer => RestScores[answer])
            .OrderByDescending(tied => tied.Key)
            .SelectMany(tied => tied),
    ];

    /// <summary>Returns 1 for each answer that chose an option, and otherwise 0, in the given order.</summary>
    /// <param name="wordings">The option's texts.</param>
    public double[] ListPicks(List<RichText> wordings, int[] order)
    {
        var picked = new double[Count];
        foreach (var pick in _picks)
        {
            if (wordings.Contains(pick.Option))
            {
                picked[pick.Answer] = 1;
            }
        }

        return Array.ConvertAll(order, answer => picked[answer]);
    }

    private void Add(AnswerFigures answer)
    {
        foreach (var option in answer.ChosenOptions)
        {
            _picks.Add((Count, option));
        }

        Items.Add(answer.Item);
        Scores.Add(answer.Score);
        RestScores.Add(answer.RestScore);
        Times.Add(answer.Took);
        if (answer.IsMisscored)
        {
            Misscored++;
        }
    }
}

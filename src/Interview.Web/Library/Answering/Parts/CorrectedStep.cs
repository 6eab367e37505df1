using Interview.Questions.Kinds.Order;

namespace Interview.Web.Library.Answering.Parts;

/// <summary>A step in its correct place.</summary>
/// <param name="Mistake">Where the learner put it instead, or null if it doesn't have to move.</param>
internal sealed record CorrectedStep(OrderStep Step, string? Mistake)
{
    /// <summary>Lists the steps in a correct order that follows the learner's wherever it can.</summary>
    public static List<CorrectedStep> ListAll(OrderQuestion question, string? response)
    {
        if (response is null)
        {
            return [.. question.Steps.Select(step => new CorrectedStep(step, Mistake: null))];
        }

        var indexes = question.ParseIndexes(response);
        var remaining = Enumerable.Range(0, indexes.Length).OrderBy(step => indexes[step]).ToList();
        var order = new List<int>();
        while (remaining.Count > 0)
        {
            var next = remaining.First(step => !remaining.Exists(other => question.Pairs.All.Contains((other, step))));
            remaining.Remove(next);
            order.Add(next);
        }

        var misplaced = question.Misplaced(response);
        var violations = question.Pairs.FindViolations(indexes);
        return order.ConvertAll(step =>
            new CorrectedStep(question.Steps[step], misplaced.Contains(step) ? DescribeMistake(step) : null));

        string DescribeMistake(int step)
        {
            var after = order.FindLastIndex(other => violations.Contains((step, other)) && !misplaced.Contains(other));
            var before = order.FindIndex(other => violations.Contains((other, step)) && !misplaced.Contains(other));
            return after >= 0 ? $"You put this after step {after + 1}" : $"You put this before step {before + 1}";
        }
    }
}

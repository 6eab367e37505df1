using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Hiring.Reports;

/// <summary>Who was asked which text in a test, by content hash.</summary>
/// <param name="Finished">The finished attempts, with the variants that they were asked.</param>
/// <param name="Running">The number of attempts that are still running, for each text.</param>
internal sealed record AskedTexts(Guid Test, List<GradedAttempt> Finished, Dictionary<string, int> Running)
{
    /// <summary>Lists the finished answers to these texts, by candidate number.</summary>
    public IEnumerable<(GradedAttempt Attempt, AttemptItem Item)> ListAnswers(HashSet<string> hashes) =>
        from attempt in Finished
        from item in attempt.Items
        where hashes.Contains(item.Asked.Question.ContentHash)
        orderby attempt.Candidate?.Number
        select (attempt, item);

    public int CountRunning(HashSet<string> hashes) => hashes.Sum(hash => Running.GetValueOrDefault(hash));

    /// <summary>Determines whether anyone was asked one of these texts.</summary>
    public bool Includes(HashSet<string> hashes) => CountRunning(hashes) > 0 || ListAnswers(hashes).Any();
}

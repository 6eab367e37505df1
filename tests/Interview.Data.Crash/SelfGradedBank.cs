using System.Collections.Concurrent;
using Interview.Questions;

namespace Interview.Data.Crash;

/// <summary>A bank of <see cref="SelfGraded"/> questions that a test can edit.</summary>
public sealed class SelfGradedBank : IQuestionSource
{
    private readonly ConcurrentDictionary<string, Question> _today = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public IEnumerable<Question> Questions =>
        _today.Values.OrderBy(question => question.Id, StringComparer.Ordinal);

    /// <summary>Adds a question to the current bank, replacing any with the same ID.</summary>
    public Question Put(Question question) => _today[question.Id] = question;

    /// <summary>Removes a question from the current bank.</summary>
    public void Remove(string id) => _today.TryRemove(id, out _);

    /// <inheritdoc/>
    public Question? Find(string id) => _today.GetValueOrDefault(id);

    /// <inheritdoc/>
    public Question Restore(string id, string source) =>
        source.Split(": ", 2) is [var written, var wording]
            && string.Equals(written, id, StringComparison.Ordinal)
            && !wording.Contains("unreadable", StringComparison.Ordinal)
            ? SelfGraded.Ask(id, wording)
            : throw new FormatException($"'{source}' is no question");
}

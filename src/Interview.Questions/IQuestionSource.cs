namespace Interview.Questions;

/// <summary>Provides current questions, and restores earlier versions from stored snapshots.</summary>
public interface IQuestionSource
{
    /// <summary>The current questions in a stable order, or none if the source can't list them.</summary>
    IEnumerable<Question> Questions => [];

    /// <summary>
    /// Stages of mock interviews, to be answered in writing; none if a source has no such interviews.
    /// </summary>
    IEnumerable<Question> MockQuestions => [];

    /// <summary>Every question that <see cref="Find"/> returns.</summary>
    IEnumerable<Question> QuestionsWithRetired => Questions;

    /// <summary>The questions that only assessments ask. <see cref="Find"/> never returns one.</summary>
    IEnumerable<Question> ReservedQuestions => [];

    /// <summary>Returns the current version of a question, or null if it doesn't exist.</summary>
    /// <param name="id">An id such as <c>replication/quorum-overlap</c>.</param>
    Question? Find(string id);

    /// <summary>Parses a session's snapshot of a question, using the current topics and sources.</summary>
    /// <param name="id">The question's id.</param>
    /// <param name="source">The file's text at that time.</param>
    /// <exception cref="FormatException">The text isn't a valid question. The message gives the location.</exception>
    Question Restore(string id, string source);

    /// <summary>The text that a round stores when it starts, or null if there is no such mock or exercise.</summary>
    /// <param name="id">The slug of a mock interview, or the id of a coding exercise.</param>
    string? CreateSnapshot(string id) => Find(id)?.Source;
}

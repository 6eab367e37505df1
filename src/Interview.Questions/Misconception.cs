namespace Interview.Questions;

/// <summary>A mistaken belief that wrong answers reveal. Several questions may test for the same one.</summary>
/// <param name="Name">What those who hold it would say, such as "Overlap is linearizability".</param>
/// <param name="Subject">The slug of the subject that it belongs to.</param>
/// <param name="Repair">The correction and its explanation.</param>
public sealed record Misconception(string Name, string Subject, RichText Repair)
{
    /// <summary>The number of questions that test for this misconception.</summary>
    public int QuestionCount { get; init; }

    /// <summary>The entry's one-based line in <c>misconceptions.yaml</c>.</summary>
    internal int Line { get; init; }
}

using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Hiring.Assessing;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>A question of a live interview, with all that its scoring needs.</summary>
/// <param name="Criteria">The number of rubric points; 1 for a question without a rubric.</param>
public sealed record LiveInterviewItem(
    string Section, string Id, string ContentHash, ulong Seed, string Title, double Points, int Criteria)
{
    /// <summary>Whether it's a stage of a mock's task, which other candidates for the set may not get.</summary>
    public bool IsExtra { get; init; }

    /// <summary>
    /// The question's position in the candidate's test, if the interview is about their answer to it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? TestIndex { get; init; }

    /// <summary>The change to the question's run that the interviewer asks about, if any.</summary>
    /// <remarks>It starts from the question's settings. <see cref="InterviewRun"/> adapts it to the answer.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunChange? RunChange { get; init; }

    internal static ImmutableArray<LiveInterviewItem> Deserialize(string json) =>
        JsonSerializer.Deserialize<ImmutableArray<LiveInterviewItem>>(json);
}

/// <summary>The questions that a set asks in an interview, in order.</summary>
public sealed record LiveInterviewKit(
    string Title, int Minutes, ImmutableArray<(LiveInterviewItem Item, Question Question)> Questions)
{
    /// <summary>The candidate's answers in their test, by the index of the interview's question.</summary>
    public ImmutableDictionary<int, TestAnswer> Answers { get; init; } = [];

    /// <summary>The indexes of the set's questions that the candidate has had in a test or another interview.</summary>
    public ImmutableHashSet<int> Seen { get; init; } = [];

    /// <summary>Returns the run of a question, or null if it has none.</summary>
    public InterviewRun? FindRun(int index) => InterviewRun.Find(
        Questions[index].Item, Questions[index].Question, Answers.GetValueOrDefault(index)?.Item.Response);
}

/// <summary>An answer that an interview talks through.</summary>
/// <param name="MissedPoint">A rubric point that no grader found in it, if the member may see the grades.</param>
public sealed record TestAnswer(AttemptItem Item, int? MissedPoint)
{
    /// <summary>The indexes of a choice's correct options, by the key that scores the answer now.</summary>
    public IEnumerable<int> ListCorrectOptions() => Item.Question switch
    {
        SingleChoiceQuestion single => Item.History.ListCorrectOptions(single),
        ChoiceQuestion asked when Item.Solution is ChoiceQuestion keyed =>
            Enumerable.Range(0, asked.OptionCount).Where(index => FindOption(keyed, asked, index)?.IsRight == true),
        _ => [],
    };

    /// <summary>A correction may have moved the option, or else reworded it.</summary>
    private static ChoiceOption? FindOption(ChoiceQuestion keyed, ChoiceQuestion asked, int index) =>
        keyed.Options.FirstOrDefault(option => option.Text == asked.Options[index].Text)
        ?? (keyed.OptionCount == asked.OptionCount ? keyed.Options[index] : null);
}

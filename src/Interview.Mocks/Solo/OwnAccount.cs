namespace Interview.Mocks.Solo;

/// <summary>What the candidate says that they said. It's never added to the <see cref="SoloScore"/>.</summary>
public sealed class OwnAccount(SoloRound solo)
{
    private const int MaxWeakest = 3;

    public IReadOnlyList<(StepState State, SpokenStep Spoken)> Questions { get; } =
    [
        .. from state in solo.Steps
           where state.Step.IsSpoken
           select (state, new SpokenStep(state)),
    ];

    public int Said => Questions.Sum(question => question.Spoken.Said.Length);

    public int Total => Questions.Sum(question => question.Spoken.Marks.Length);

    public IEnumerable<StepState> MissedSteps =>
        Questions.Where(question => question.Spoken.IsMissed).Select(question => question.State);

    /// <summary>The questions to answer again, the weakest first. One that wasn't reached shows no weakness.</summary>
    public IEnumerable<StepState> Weakest => Questions
        .Where(question => question.Spoken.IsMissed && question.State.IsTried)
        .OrderBy(question => (double)question.Spoken.Said.Length / question.Spoken.Marks.Length)
        .Select(question => question.State)
        .Take(MaxWeakest);

    /// <summary>How long the questions and their follow-ups were answered, by the browser's clock.</summary>
    public int Seconds
    {
        get
        {
            var spoken = Questions.Select(question => question.State.Step.Id).ToHashSet(StringComparer.Ordinal);
            var timed = solo.FirstEvents.Where(entry => entry is not ModelReplied).ToList();
            return timed.Zip(timed.Skip(1))
                .Where(pair => spoken.Contains(pair.Second.Step))
                .Sum(pair => Math.Clamp(pair.Second.Seconds - pair.First.Seconds, 0, (int)TimeSpan.SecondsPerDay));
        }
    }
}

namespace Interview.Mocks.Solo;

/// <summary>What the candidate says that they said. It's never added to the <see cref="SoloScore"/>.</summary>
public sealed class OwnAccount(SoloMock solo)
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

    /// <summary>The name of the model that replied in this session, if one did.</summary>
    public string? Model => solo.FirstEvents.OfType<ModelReplied>().LastOrDefault()?.Model;

    /// <summary>How many of the things that were checked off the model marked as missing or wrong.</summary>
    public int Unheard => Questions.Sum(question => question.Spoken.Reply?.CountUnheard(question.Spoken.Said) ?? 0);

    /// <summary>
    /// What to work on, one check for each question: first what a model marked as wrong, and then what wasn't checked
    /// off in the weakest answers. The walk-through comes last, because Defend has asked about its gaps.
    /// </summary>
    public IEnumerable<SpokenGap> FirstFixes => Questions
        .Where(question => question.Spoken.IsChecked)
        .OrderBy(question => question.State.Step.Kind == StepKind.Walkthrough)
        .ThenBy(question => GetShareSaid(question.Spoken))
        .SelectMany(question => ListGaps(question.State.Step, question.Spoken))
        .OrderByDescending(gap => gap.Heard?.Mark == CheckMark.Wrong)
        .DistinctBy(gap => gap.Step)
        .Take(MaxWeakest);

    public IEnumerable<StepState> MissedSteps =>
        Questions.Where(question => question.Spoken.IsMissed).Select(question => question.State);

    /// <summary>The questions to answer again, the weakest first. One that wasn't reached shows no weakness.</summary>
    public IEnumerable<StepState> Weakest => Questions
        .Where(question => question.Spoken.IsMissed && question.State.IsTried)
        .OrderBy(question => GetShareSaid(question.Spoken))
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

    private static double GetShareSaid(SpokenStep spoken) => (double)spoken.Said.Length / spoken.Marks.Length;

    private static IEnumerable<SpokenGap> ListGaps(SoloStep step, SpokenStep spoken) =>
        from check in spoken.Question.Checks.Index()
        let heard = spoken.Reply?.FindCheck(check.Index)
        where heard?.Mark == CheckMark.Wrong || !spoken.Said.Contains(check.Index)
        select new SpokenGap(step, spoken.Question.Ask, check.Item, heard is { IsSaid: false } ? heard : null);
}

/// <summary>A check that an answer missed, or got wrong.</summary>
/// <param name="Heard">A model's mark, if it found fault with this check.</param>
public sealed record SpokenGap(SoloStep Step, string Ask, string Check, HeardCheck? Heard);

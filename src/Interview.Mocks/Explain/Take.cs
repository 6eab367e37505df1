using System.Collections.Immutable;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Questions.Situations;

namespace Interview.Mocks.Explain;

/// <summary>One go at explaining a topic. Like a solo mock, its state follows from its events alone.</summary>
/// <param name="Topic">The topic's slug.</param>
/// <param name="Counts">Whether it decides the topic's standing. Otherwise it's practice.</param>
public sealed record Take(string Topic, TakeScript Script, bool Counts)
{
    internal const string AnswerStep = "answer";
    internal const string FirstStep = "decide";
    internal const string HarderStep = "harder";
    internal const string CheckStep = "check";

    /// <summary>Null until its first answer is stored.</summary>
    public Guid? Id { get; init; }

    /// <summary>How many takes of the topic came before it.</summary>
    public int Number { get; init; }

    public ImmutableArray<StepEvent> Events { get; init; } = [];

    /// <summary>The first decision, and its one repair.</summary>
    public DecisionStep First => new(FirstStep, Script.First, ListEvents(FirstStep), MaxTries: 2);

    /// <summary>The harder decision, or null unless the first or its repair held.</summary>
    public DecisionStep? Harder =>
        Script.Harder is { } prompt && First.Holds
            ? new(HarderStep, prompt, ListEvents(HarderStep), MaxTries: 1)
            : null;

    /// <summary>The decision that's being made, or null in any other phase.</summary>
    public DecisionStep? Current => Phase switch
    {
        TakePhase.Decide => First,
        TakePhase.Harder => Harder,
        _ => null,
    };

    public TakePhase Phase
    {
        get
        {
            if (ListEvents(AnswerStep).IsEmpty)
            {
                return TakePhase.Answer;
            }

            if (!First.IsFinished)
            {
                return TakePhase.Decide;
            }

            if (Harder is { IsFinished: false })
            {
                return TakePhase.Harder;
            }

            return Said is null ? TakePhase.Check : TakePhase.Result;
        }
    }

    /// <summary>What the learner typed or dictated, if anything.</summary>
    public string Words => Events.OfType<TextAnswered>().FirstOrDefault()?.Text ?? "";

    /// <summary>Whether they said "I don't know", so that they have no points to check.</summary>
    public bool IsUnknown => ListEvents(AnswerStep).OfType<AnswerRevealed>().Any();

    /// <summary>How long they answered aloud, by the browser's clock.</summary>
    public int Seconds => ListEvents(AnswerStep).FirstOrDefault()?.Seconds ?? 0;

    /// <summary>Whether the first decision held, or null before it's made.</summary>
    public bool? Held => First.Tries.FirstOrDefault()?.Holds;

    /// <summary>How many points the learner says that they made, or null before they've checked.</summary>
    public int? Said => Events.OfType<AnswerChecked>().FirstOrDefault()?.Said.Length;

    public ModelReplied? Reply => Events.OfType<ModelReplied>().FirstOrDefault();

    /// <summary>How many of the points that were checked off a model marked as missing or wrong.</summary>
    public int Unheard => Reply?.CountUnheard(Events.OfType<AnswerChecked>().SelectMany(check => check.Said)) ?? 0;

    /// <summary>Identifies a form's screen, so that a second tab or click can't answer the next.</summary>
    public string Version => FormattableString.Invariant(
        $"{Number}.{Script.Id}.{Events.Count(stepEvent => stepEvent is not ModelReplied)}");

    /// <summary>Returns null without words, and before the decisions, which a reply would give away.</summary>
    public AnswerPrompt? CreatePrompt()
    {
        if (Words.Length == 0 || Phase < TakePhase.Check)
        {
            return null;
        }

        return new AnswerPrompt(Script.First.Ask, Script.Points, Words)
        {
            Task = Script.First.Situation.Plain,
            Requirements = [.. Script.First.Requirements.Select(requirement => requirement.Need)],
        };
    }

    /// <summary>Returns the take as it was when its screen had a version, or null if it never had that one.</summary>
    public Take? FindEarlier(string version) => Enumerable.Range(0, Events.Length)
        .Select(count => this with { Events = Events[..count] })
        .LastOrDefault(earlier => earlier.Version == version);

    /// <summary>Whether this take went through another state of it.</summary>
    public bool Follows(Take earlier) => StepEventComparison.BeginWith(Events, earlier.Events);

    public Take With(ModelReplied reply) => this with { Events = Events.Add(reply with { Step = CheckStep }) };

    private ImmutableArray<StepEvent> ListEvents(string step) => Events.RemoveAll(stepEvent => stepEvent.Step != step);
}

/// <summary>The parts of a take, in order.</summary>
public enum TakePhase
{
    Answer,
    Decide,
    Harder,
    Check,
    Result,
}

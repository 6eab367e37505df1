namespace Interview.Judge.Searching;

/// <summary>A narration step under construction: one thread's actions on one line.</summary>
internal sealed class TranscriptStep(int thread, Place place)
{
    private const int MaxActions = 4;

    public int Thread => thread;

    public Place Place => place;

    public List<(Importance Weight, string Phrase)> Actions { get; } = [];

    public List<string> Comments { get; } = [];

    public List<(string Name, string Value)> Fields { get; set; } = [];

    public List<(string Name, string Value)> Locals { get; set; } = [];

    public EntryCall? Call { get; init; }

    public bool IsEvent { get; init; }

    /// <summary>Whether the thread's next action needs a new line, even at the same place.</summary>
    public bool IsClosed { get; set; }

    public SortedDictionary<int, ThreadStanding> Standings { get; set; } = [];

    /// <summary>Whether this is the thread's final step.</summary>
    public bool IsLast { get; set; }

    /// <summary>Whether the step only reports that the thread is blocked.</summary>
    public bool IsWait { get; init; }

    public bool Matters => Comments.Count > 0 || Actions.Exists(action => action.Weight >= Importance.Decision);

    public RunStep ToStep(int index, string subject)
    {
        if (Actions.Count == 0)
        {
            return new(index, place, Comments[^1], string.Join(' ', Comments)) { IsEvent = IsEvent };
        }

        var phrases = Actions.CountBy(action => action.Phrase).TakeLast(MaxActions)
            .Select(counted => AddRepetitions(phrase: counted.Key, times: counted.Value))
            .ToList();

        // Among equally important actions, the last one wins.
        var mainPhrase = Enumerable.Reverse(Actions).MaxBy(action => action.Weight).Phrase;
        var sentence = $"{subject} {JoinPhrases(phrases)}.";
        return new(index, place, Judgments.Capitalize(mainPhrase), sentence) { Said = [.. Comments] };
    }

    private static string AddRepetitions(string phrase, int times) => times switch
    {
        1 => phrase,
        2 => $"{phrase} twice",
        _ => $"{phrase} {times} times",
    };

    private static string JoinPhrases(List<string> phrases)
    {
        if (phrases.Count >= 3)
        {
            return $"{string.Join(", ", phrases[..^1])}, and {phrases[^1]}";
        }

        var conjunction = phrases[0].Contains(" and ", StringComparison.Ordinal) ? ", then " : " and ";
        return string.Join(conjunction, phrases);
    }
}

/// <summary>An action's importance. The most important action supplies its line's label.</summary>
internal enum Importance
{
    /// <summary>An incidental action, such as entering a method.</summary>
    Aside,

    /// <summary>A routine action, such as acquiring a free lock.</summary>
    Routine,

    /// <summary>A read or a test, on which the thread acts later.</summary>
    Decision,

    /// <summary>The start of a callback that hasn't returned yet.</summary>
    OpenCall,
    Change,
    Failure,
}

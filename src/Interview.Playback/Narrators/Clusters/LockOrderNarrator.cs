using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class LockOrderNarrator : ClusterSceneNarrator
{
    private readonly Dictionary<string, string> _holders = new(StringComparer.Ordinal);

    protected override string[] Hues => ["T1", "T2"];

    protected override string FailureText => "rolled back";

    protected override string Stage => $"T1 | T2 / {Row.Label} A | {Row.Label} B";

    private Moment Opening => CreateStep(
        null,
        "Two transfers start at the same time, and each needs both accounts.",
        $"T1 locks {GetFirstLock("t1")} first, and T2 locks {GetFirstLock("t2")} first.",
        $"{Row.Label} A, {Row.Label} B: free");

    private string Conclusion
    {
        get
        {
            if (!InvariantHolds)
            {
                return "That's a deadlock: there's no error, and both hang.";
            }

            if (GetFirstLock("t1") == GetFirstLock("t2"))
            {
                return "Both lock the accounts in the same order, so they can't deadlock.";
            }

            return "The detector breaks any deadlock, so both transfers finish.";
        }
    }

    public override IReadOnlyList<Slot> Slots => [Transaction, Row];

    private Slot Transaction => GetSlot("transaction", "transfer");

    private Slot Row => GetSlot("row", "account");

    public override ScenarioResult Summarize()
    {
        var hasAbort = GetFact("aborts") > 0;
        return new ScenarioResult(
            GetOutcome(),
            (InvariantHolds, hasAbort) switch
            {
                (false, _) =>
                    $"The {Transaction.Plural} deadlock in "
                    + $"{GetFact("deadlocks")} of {GetFact("executions")} interleavings.",
                (_, false) => $"Both {Transaction.Plural} lock in the same order, so they can't deadlock.",
                _ => "The detector breaks the deadlock by aborting T2, which has to retry.",
            },
            $"[t1|T1 locks {GetFirstLock("t1")} first], and [t2|T2 locks {GetFirstLock("t2")} first]",
            CreateFigure("Interleavings", "executions"),
            CreateFigure("Stuck forever", "deadlocks"),
            CreateFigure("With an abort", "aborts"))
        {
            // Show the wait or the rollback, because no locks are left at the end.
            Time = InvariantHolds ? GetTime(Events.Last(IsConflict).Number) : null,
        };

        bool IsConflict(RunEvent runEvent) =>
            IsNarrated(runEvent) && runEvent.Mentions(hasAbort ? "rolled back" : "has to wait for");
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        List<Moment> moments = [Opening];
        foreach (var runEvent in Events.Where(IsNarrated))
        {
            var words = runEvent.Text.TrimEnd('.').Split(' ');
            moments.AddRange(runEvent.Mentions("has to wait for")
                ? [NarrateWait(runEvent, words[0], words[^1])]
                : NarrateEvent(runEvent, words[0]));
        }

        moments[^1] = moments[^1] with { Why = $"{moments[^1].Why} {Conclusion}" };
        return moments;
    }

    private static bool IsNarrated(RunEvent runEvent) =>
        runEvent is { Lane: "store", Kind: not TraceEventKind.Violation } && !runEvent.Mentions("The store answers");

    private IEnumerable<Moment> NarrateEvent(RunEvent runEvent, string who)
    {
        if (runEvent.Mentions(" locks "))
        {
            var account = $"{Row.Label} {char.ToUpperInvariant(runEvent.Text[^2])}";
            _holders[account] = who;
            return
            [
                CreateStep(
                    runEvent,
                    $"{who} locks account {account[^1]}.",
                    "It keeps the lock until it's done.",
                    $"{who} => {account}:", $"{account} => {who}: held by", $"{account}: locked by {who}", $"{who}:"),
            ];
        }

        var lockedRows = _holders.Where(pair => pair.Value == who).Select(pair => pair.Key).ToList();
        lockedRows.ForEach(account => _holders.Remove(account));
        var isUndone = runEvent.Mentions("rolled back");
        return
        [
            CreateStep(
                runEvent,
                isUndone
                    ? $"{who} would complete a cycle, so the database rolls it back."
                    : $"{who} moves the money, and unlocks both accounts.",
                isUndone
                    ? "The deadlock detector tracks who's waiting for whom. The victim retries later."
                    : "It holds its locks until the very end.",
                [
                    .. lockedRows.Select(account => $"{account} => {who}:"), $"{JoinNames(lockedRows)}: free",
                    $"{who} => {Row.Label} A:", $"{who} => {Row.Label} B:",
                    $"{who}: {(isUndone ? "rolled back" : "done")}",
                ]),
        ];
    }

    private Moment NarrateWait(RunEvent runEvent, string who, string holder)
    {
        var wanted = _holders.Where(pair => pair.Value == holder)
            .OrderBy(pair => pair.Key[^1] != GetFirstLock(who.ToLowerInvariant()))
            .First().Key;
        var isStuck = !InvariantHolds && runEvent.Number == Events.Count - 2;
        return CreateStep(
            runEvent,
            isStuck ? "Now each waits for the other." : $"{who} waits for account {wanted[^1]}.",
            isStuck ? "Neither releases its first lock until it gets its second." : $"{holder} holds that lock.",
            isStuck
                ?
                [
                    .. _holders.SelectMany(pair =>
                        (string[])
                        [
                            $"{pair.Key} => {pair.Value}: held by!",
                            $"{(pair.Value == who ? holder : who)} => {pair.Key}: waits for!",
                        ]),
                    "T1, T2: stuck!",
                ]
                : [$"{who} => {wanted}: waits for", $"{who}: next in line"]);
    }

    private char GetFirstLock(string setting) => char.ToUpperInvariant(Settings.Text(setting)[0]);
}

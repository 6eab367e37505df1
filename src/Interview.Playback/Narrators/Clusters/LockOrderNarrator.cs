using Interview.Questions.Stories;
using Interview.Simulation.Programs;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class LockOrderNarrator : ClusterSceneNarrator
{
    private readonly Dictionary<string, string> _holders = [with(StringComparer.Ordinal)];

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
            DescribeResult(hasAbort),
            $"[t1|T1 locks {GetFirstLock("t1")} first], and [t2|T2 locks {GetFirstLock("t2")} first]",
            CreateFigure("Interleavings", "executions"),
            CreateFigure("Stuck forever", "deadlocks"),
            CreateFigure("With an abort", "aborts"))
        {
            // Show the wait or the rollback, because no locks are left at the end.
            Time = InvariantHolds ? GetTime(Events.Last(IsConflict).Number) : null,
        };

        bool IsConflict(RunEvent runEvent) =>
            runEvent.Data is ExecutedStep step
            && step.Kind == (hasAbort ? HappeningKind.Restarts : HappeningKind.Waits);
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        List<Moment> moments = [Opening];
        foreach (var runEvent in Events.Where(runEvent => runEvent.Data is ExecutedStep))
        {
            var step = (ExecutedStep)runEvent.Data!;
            if (step.WaitsFor is { } holder)
            {
                moments.Add(NarrateWait(runEvent, step.Thread, holder));
            }
            else if (step.Lock is { } mutex)
            {
                moments.Add(NarrateLock(runEvent, step.Thread, mutex));
            }
            else
            {
                moments.Add(NarrateRelease(runEvent, step.Thread));
            }
        }

        moments[^1] = moments[^1] with { Why = $"{moments[^1].Why} {Conclusion}" };
        return moments;
    }

    private string DescribeResult(bool hasAbort)
    {
        if (!InvariantHolds)
        {
            return $"The {Transaction.Plural} deadlock in "
                + $"{GetFact("deadlocks")} of {GetFact("executions")} interleavings.";
        }

        return hasAbort
            ? "The detector breaks the deadlock by aborting T2, which has to retry."
            : $"Both {Transaction.Plural} lock in the same order, so they can't deadlock.";
    }

    private Moment NarrateLock(RunEvent runEvent, string who, string mutex)
    {
        var account = $"{Row.Label} {mutex.ToUpperInvariant()}";
        _holders[account] = who;
        return CreateStep(
            runEvent,
            $"{who} locks account {account[^1]}.",
            "It keeps the lock until it's done.",
            $"{who} => {account}:", $"{account} => {who}: held by", $"{account}: locked by {who}", $"{who}:");
    }

    private Moment NarrateRelease(RunEvent runEvent, string who)
    {
        var lockedRows = ListRowsHeldBy(who);
        foreach (var account in lockedRows)
        {
            _holders.Remove(account);
        }

        string[] releaseActions =
        [
            .. lockedRows.Select(account => $"{account} => {who}:"),
            $"{JoinNames(lockedRows)}: free",
            $"{who} => {Row.Label} A:",
            $"{who} => {Row.Label} B:",
        ];
        if (runEvent.Data is ExecutedStep { Kind: HappeningKind.Restarts })
        {
            return CreateStep(
                runEvent,
                $"{who} would complete a cycle, so the database rolls it back.",
                "The deadlock detector tracks who's waiting for whom. The victim retries later.",
                [.. releaseActions, $"{who}: rolled back"]);
        }

        return CreateStep(
            runEvent,
            $"{who} moves the money, and unlocks both accounts.",
            "It holds its locks until the very end.",
            [.. releaseActions, $"{who}: done"]);
    }

    private Moment NarrateWait(RunEvent runEvent, string who, string holder)
    {
        var isStuck = !InvariantHolds && runEvent.Number == Events.Count - 2;
        if (isStuck)
        {
            return NarrateDeadlock(runEvent, who, holder);
        }

        var heldRows = ListRowsHeldBy(holder);
        var firstLock = GetFirstLock(who.ToLowerInvariant());
        var wanted = heldRows.Find(account => account[^1] == firstLock) ?? heldRows[0];
        return CreateStep(
            runEvent,
            $"{who} waits for account {wanted[^1]}.",
            $"{holder} holds that lock.",
            $"{who} => {wanted}: waits for", $"{who}: next in line");
    }

    private Moment NarrateDeadlock(RunEvent runEvent, string who, string holder)
    {
        var actions = new List<string>();
        foreach (var (account, owner) in _holders)
        {
            var waiter = owner == who ? holder : who;
            actions.Add($"{account} => {owner}: held by!");
            actions.Add($"{waiter} => {account}: waits for!");
        }

        actions.Add("T1, T2: stuck!");
        return CreateStep(
            runEvent,
            "Now each waits for the other.",
            "Neither releases its first lock until it gets its second.",
            actions);
    }

    private List<string> ListRowsHeldBy(string holder) =>
        [.. _holders.Where(pair => pair.Value == holder).Select(pair => pair.Key)];

    private char GetFirstLock(string setting) => char.ToUpperInvariant(Settings.Text(setting)[0]);
}

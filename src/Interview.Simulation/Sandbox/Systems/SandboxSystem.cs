using System.Globalization;
using Interview.Simulation.Clusters;
using Interview.Simulation.Formulas;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>
/// Adapts a simulator protocol for one sandbox run, adding clients, faulty variants, invariants, and narration.
/// </summary>
public abstract class SandboxSystem(SandboxPlan plan, SandboxRun run)
{
    /// <summary>How many of a log's latest entries are shown.</summary>
    protected const int MaxVisibleCells = 9;

    public abstract IReadOnlyList<string> Names { get; }

    /// <summary>What the system has achieved so far, such as "12 writes saved".</summary>
    public abstract string Score { get; }

    /// <summary>The number of processes that can crash or be partitioned. They have the lowest indexes.</summary>
    public int Members => plan.Servers + plan.System.MoreMembers;

    protected SandboxPlan Plan => plan;

    protected SandboxRun Run => run;

    protected int Servers => plan.Servers;

    protected int Majority => (Servers / 2) + 1;

    /// <summary>Whether the servers that are up still make a majority, as a sentence.</summary>
    protected string Quorum
    {
        get
        {
            var upCount = Enumerable.Range(0, Servers).Count(run.IsUp);
            var majority = $"A majority is {Format(Majority)} of {Format(Servers)}";
            return upCount >= Majority
                ? $"{majority}, so the other {Format(upCount)} can continue."
                : $"{majority}. With {Format(upCount)} left, nothing can be saved.";
        }
    }

    public abstract void Start(int self);

    /// <summary>Copies the state of a system with the same settings, without sharing mutable objects.</summary>
    /// <remarks>Runs resume from a copy, so it must include every field that can change.</remarks>
    public abstract void CopyFrom(SandboxSystem source);

    public abstract void Deliver(PendingEvent flight);

    public abstract void FireTimer(int self, int timer);

    public abstract void Restart(int self);

    public abstract NodeAppearance GetAppearance(int self);

    public abstract MessageBadge GetBadge(PendingEvent flight);

    public abstract string GetTimerName(int self, int timer);

    public abstract string DescribeCrash(int self);

    public abstract string DescribeRestart(int self);

    /// <summary>Whether two members ever exchange messages.</summary>
    public virtual bool HasLink(int first, int other) => true;

    protected static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);

    protected static string FormatCount(long number, string noun) => ProseNumber.Count(Format(number), noun);

    protected static string[] CreateNames(string prefix, int count, params string[] more) =>
        [.. Enumerable.Range(1, count).Select(number => prefix + Format(number)), .. more];

    protected static string GetWriterLabel(SandboxClient writer)
    {
        if (writer.Serial == 0)
        {
            return "writer";
        }

        return writer.IsWaiting ? $"write {Format(writer.Serial)} …" : $"{Format(writer.Serial)} saved";
    }

    protected static string GetReaderLabel(SandboxClient reader)
    {
        if (reader.Serial == 0)
        {
            return "reader";
        }

        return reader.IsWaiting ? "read …" : $"read {Format(reader.Result)}";
    }

    /// <summary>Returns a node's appearance with the last cells of its log added.</summary>
    protected static NodeAppearance WithLog(NodeAppearance look, int length, Func<int, StorageCell> cell)
    {
        var skipped = Math.Max(0, length - MaxVisibleCells);
        return look with { Skipped = skipped, Cells = [.. Enumerable.Range(skipped, length - skipped).Select(cell)] };
    }
}

/// <summary>Carries messages and timers between the run and the simulator's node code.</summary>
internal abstract class SandboxSystem<TMessage>(SandboxPlan plan, SandboxRun run) : SandboxSystem(plan, run)
    where TMessage : notnull
{
    protected Effects<TMessage> Effects { get; } = new();

    protected Input<TMessage> CreateDelivery(int from, TMessage message) =>
        new(InputKind.Deliver, from, message, 0, Run.Now * 1000L);

    protected Input<TMessage> CreateDelivery(PendingEvent flight) =>
        CreateDelivery(flight.From, (TMessage)flight.Message!);

    protected Input<TMessage> CreateTimerInput(int self, int timer) =>
        new(InputKind.Timer, self, default!, timer, Run.Now * 1000L);

    /// <summary>Applies the effects of the last step. Timers are numbered from <paramref name="firstTimer"/>.</summary>
    protected void ApplyEffects(int self, int tag = 0, int firstTimer = 0)
    {
        for (var index = 0; index < Effects.Timers.Count; index++)
        {
            var (timer, isSet, shortest, longest) = Effects.Timers[index];
            if (isSet)
            {
                Run.SetTimer(self, firstTimer + timer, (int)(shortest / 1000), (int)(longest / 1000));
            }
            else
            {
                Run.CancelTimer(self, firstTimer + timer);
            }
        }

        for (var index = 0; index < Effects.Sent.Count; index++)
        {
            Run.Send(self, Effects.Sent[index].To, Effects.Sent[index].Message, tag);
        }

        Effects.Clear();
    }
}

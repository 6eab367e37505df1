using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Hlc;

/// <summary>Checks a script's physical and hybrid timestamps against its causal order.</summary>
internal sealed class HlcModel
{
    private const int ProcessB = 1;

    private readonly EventScript _script;
    private readonly CausalOrder _order;
    private readonly bool _isHybrid;

    public HlcModel(Settings settings)
    {
        _script = HlcScripts.Read(
            settings.Text(HlcScenario.Script),
            settings.Whole(HlcScenario.AheadA),
            settings.Whole(HlcScenario.AheadB),
            settings.Whole(HlcScenario.AheadC));
        _order = CausalOrder.Of(_script);
        _isHybrid = string.Equals(settings.Text(HlcScenario.Stamp), HlcScenario.Hybrid, StringComparison.Ordinal);
        Hybrid = ScriptClocks.Hybrid(_script);
        Causes =
        [
            .. from cause in Indexes
               from effect in Indexes
               where _order.Precedes(cause, effect)
               select (cause, effect),
        ];
        Misplaced = [.. Causes.Where(pair => Reading(pair.Effect) <= Reading(pair.Cause))];
        Wrong = _isHybrid ? [.. Causes.Where(pair => Hybrid[pair.Effect] <= Hybrid[pair.Cause])] : Misplaced;
    }

    public ImmutableArray<HybridTime> Hybrid { get; }

    public ImmutableArray<(int Cause, int Effect)> Causes { get; }

    /// <summary>The cause-effect pairs that physical timestamps fail to order.</summary>
    public ImmutableArray<(int Cause, int Effect)> Misplaced { get; }

    /// <summary>The cause-effect pairs that the selected timestamps fail to order.</summary>
    public ImmutableArray<(int Cause, int Effect)> Wrong { get; }

    public int FirstReceipt => _script.Execution.First(index => _script.Events[index].Receives is not null);

    public int LastOfB => Indexes.Last(index => _script.Events[index].Process == ProcessB);

    /// <summary>The most that a hybrid timestamp's wall part is ahead of its event's physical clock.</summary>
    public long Lead => Indexes.Max(index => Hybrid[index].Wall - Reading(index));

    public long Skew => Indexes.Max(index => LargestKnown(index) - Reading(index));

    /// <summary>Whether each timestamp is between its event's clock and the largest clock in its causal past.</summary>
    public bool IsNear => !_isHybrid
        || Indexes.All(index => Hybrid[index].Wall >= Reading(index) && Hybrid[index].Wall <= LargestKnown(index));

    public string StampList => string.Join(' ', Indexes.Select(index => $"{Name(index)}{Hybrid[index]}"));

    public string OrderReason
    {
        get
        {
            if (Wrong.IsEmpty)
            {
                return $"In all {Causes.Length} cause-and-effect pairs, the effect's timestamp is larger.";
            }

            return $"In {Wrong.Length} of {Causes.Length} cause-and-effect pairs, the effect's timestamp is "
                + $"not larger. {Mistake}";
        }
    }

    public string NearReason => _isHybrid
        ? $"l is ahead of the physical clock by {Lead} at most, and the observed clock skew is {Skew}."
        : "Each timestamp is just the physical clock's reading.";

    private IEnumerable<int> Indexes => Enumerable.Range(0, _script.Events.Length);

    private string Mistake =>
        $"{Name(Wrong[0].Effect)} is an effect of {Name(Wrong[0].Cause)}, and is stamped {Reading(Wrong[0].Effect)}, "
        + $"not later than {Reading(Wrong[0].Cause)}.";

    /// <summary>Returns the derivation of an event's hybrid timestamp.</summary>
    public FormulaStep Step(int index)
    {
        var scriptEvent = _script.Events[index];
        var received = _script.Sendings[index] is { } sending ? Hybrid[sending] : scriptEvent.FromOutside;
        var before = Indexes
            .Where(other => other < index && _script.Events[other].Process == scriptEvent.Process)
            .Select(other => Hybrid[other])
            .LastOrDefault(_script.Processes[scriptEvent.Process].Start);
        var reading = Reading(index);
        var result = Hybrid[index];
        if (received is { } stamp)
        {
            return new FormulaStep(
                $"{scriptEvent.Name} receives {stamp} at physical time {reading}; the previous timestamp is {before}",
                $"l = max({before.Wall}, {stamp.Wall}, {reading}) = {result.Wall}, c = {result.Logical}");
        }

        return new FormulaStep(
            $"{scriptEvent.Name} happens at physical time {reading}; the previous timestamp is {before}",
            $"l = max({before.Wall}, {reading}) = {result.Wall}, c = {result.Logical}");
    }

    /// <summary>Builds the script's trace, ending with a violation if the timestamps contradict causality.</summary>
    public Trace Trace()
    {
        var trace = EventScriptTrace.Begin(
            _script,
            index => [new StateChange("pt", $"{Reading(index)}"), new StateChange("(l,c)", $"{Hybrid[index]}")]);
        if (!Wrong.IsEmpty)
        {
            trace.Add(_script.Events[Wrong[0].Effect].Process, TraceEventKind.Violation, Mistake);
        }

        return trace.Build();
    }

    /// <summary>
    /// Returns the largest clock reading in an event's causal past, including its own and external ones.
    /// </summary>
    private long LargestKnown(int index) => Indexes
        .Where(other => other == index || _order.Precedes(other, index))
        .Max(LargestSeenAt);

    /// <summary>Returns the largest of an event's reading, its process's start time, and any external time.</summary>
    private long LargestSeenAt(int index)
    {
        var scriptEvent = _script.Events[index];
        var largest = Math.Max(Reading(index), _script.Processes[scriptEvent.Process].Start.Wall);
        return Math.Max(largest, scriptEvent.FromOutside?.Wall ?? largest);
    }

    private long Reading(int index) => _script.Events[index].Reading!.Value;

    private string Name(int index) => _script.Events[index].Name;
}

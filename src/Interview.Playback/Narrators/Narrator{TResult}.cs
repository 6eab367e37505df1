namespace Interview.Playback.Narrators;

/// <summary>A narrator that reads its run's typed result. Derive from it for a new scenario.</summary>
/// <typeparam name="TResult">What the scenario puts in <c>ScenarioRun.Result</c>.</typeparam>
internal abstract class Narrator<TResult> : Narrator
{
    protected TResult Result => (TResult)Run.Result!;
}

using Interview.Playback.Drawing;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Loads;

/// <summary>A narrator whose picture, captions, and generated story all come from one list of phases.</summary>
internal abstract class RequestsNarrator : Narrator
{
    protected RequestsScene Scene => field ??= AddPhases(CreateScene(), ListPhases());

    private int DecidingIndex => Scene.Phases.Index().Last(phase => phase.Item.ResultAt is not null).Index;

    public sealed override StageScene Draw(Situation situation) => Scene;

    public sealed override ScenarioResult Summarize() =>
        CreateResult() with { Time = GetStillTime(DecidingIndex), Hint = Scene.Phases[DecidingIndex].Caption };

    /// <summary>Completes a scene, leaving out empty phases and flows.</summary>
    protected static RequestsScene AddPhases(RequestsScene scene, IEnumerable<RequestPhase> phases)
    {
        var nonEmptyPhases = new List<RequestPhase>();
        var end = scene.Begin;
        foreach (var phase in phases)
        {
            if (StageScene.Round(phase.To) > end)
            {
                end = StageScene.Round(phase.To);
                var flows = phase.Flows.Where(flow => flow.Rate > 0 || flow.Calls > 0);
                nonEmptyPhases.Add(phase with { To = end, Flows = [.. flows] });
            }
        }

        return scene with { Phases = nonEmptyPhases, End = end };
    }

    protected abstract ScenarioResult CreateResult();

    protected abstract RequestsScene CreateScene();

    protected abstract IEnumerable<RequestPhase> ListPhases();

    protected sealed override IEnumerable<Moment> BuildMoments() =>
        from phase in Scene.Phases.Index()
        where phase.Item.Why is not null
        let moment = NarrateAt(GetStillTime(phase.Index), phase.Item.Caption, phase.Item.Why!)
        select phase.Index == DecidingIndex ? WithVerdict(moment) : moment;

    private double GetStillTime(int index)
    {
        var from = index == 0 ? Scene.Begin : Scene.Phases[index - 1].To;
        return StageScene.Round(double.Lerp(from, Scene.Phases[index].To, Scene.Phases[index].ResultAt ?? 1));
    }
}

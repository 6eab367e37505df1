using Interview.Playback.Drawing;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>A narrator that draws lanes in titled phases of equal width. Phase k ends at time k + 1.</summary>
internal abstract class PhasesNarrator : Narrator
{
    protected abstract string[] Lanes { get; }

    private LanesPhase[] Phases => field ??= [.. ListPhases()];

    public sealed override StageScene Draw(Situation situation) => DrawPhases(Phases.Length);

    public sealed override double GetTime(int number) =>
        1 + Phases[..^1].TakeWhile(phase => phase.Last is null || phase.Last.Number < number).Count();

    protected abstract IEnumerable<LanesPhase> ListPhases();

    protected sealed override IEnumerable<Moment> BuildMoments() => Phases.Select((phase, index) =>
    {
        var moment = NarrateAt(index + 1, phase.Happens, phase.Why);
        return phase.Decides ? WithVerdict(moment) : moment;
    });

    /// <summary>Draws the first phases, and nothing that depends on the others.</summary>
    protected LanesScene DrawPhases(int count)
    {
        var picture = new LanesScene(Lanes) { End = count };
        foreach (var (start, phase) in Phases.Take(count).Index())
        {
            picture.Titles.Add(phase.Title);
            picture.Bars.AddRange(phase.Bars.Select(bar => bar with
            {
                From = start + bar.From,
                To = Math.Min(count, start + bar.To),
                Lost = start + bar.Lost,
            }));
            picture.Arrows.AddRange(phase.Arrows.Select(
                arrow => arrow with { Leaves = start + arrow.Leaves, Arrives = start + arrow.Arrives }));
            picture.Marks.AddRange(phase.Marks.Select(mark => mark with { At = start + mark.At }));
            picture.Ramps.AddRange(
                phase.Ramps.Select(ramp => ramp with { From = start + ramp.From, To = start + ramp.To }));
        }

        return picture;
    }
}

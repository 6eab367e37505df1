using Interview.Playback.Drawing;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Logs;

/// <summary>A narrator that draws its moments side by side, so that a still picture shows the whole run.</summary>
internal abstract class SnapshotsNarrator : LogsNarrator
{
    private Snapshot[] Snapshots => field ??= [.. BuildSnapshots()];

    protected abstract IEnumerable<Snapshot> BuildSnapshots();

    protected sealed override IEnumerable<Moment> BuildMoments() => Snapshots.Select(snapshot => snapshot.Moment);

    /// <summary>A story with its own actions has no captions, so it shows one moment at a time.</summary>
    protected sealed override StepScene DrawSteps(Situation situation)
    {
        var hasOwnActions = situation.Moments[0].Actions != Snapshots[0].Moment.Actions;
        if (hasOwnActions)
        {
            return base.DrawSteps(situation);
        }

        return new SnapshotsScene(situation, [.. Snapshots.Select(snapshot => snapshot.Caption)]) { Hues = Hues };
    }

    /// <summary>A moment and its column, which highlights the nodes that the actions set.</summary>
    /// <remarks>An opening moment with an empty caption gets no column.</remarks>
    protected static Snapshot CreateSnapshot(
        RunEvent? last, string caption, string happens, string why, params IEnumerable<string> actions) =>
        new(caption, CreateStep(last, happens, why, actions));

    protected sealed record Snapshot(string Caption, Moment Moment);

    private sealed record SnapshotsScene : StepScene
    {
        public SnapshotsScene(Situation situation, string[] captions)
            : base(situation)
        {
            Captions = captions;
        }

        public override string Kind => "logs";

        public string[] Captions { get; }
    }
}

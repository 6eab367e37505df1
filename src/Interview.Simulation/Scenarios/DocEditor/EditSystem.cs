using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.DocEditor;

/// <summary>The <c>doc-editor</c> state machine: two edits, either concurrent or sequential.</summary>
/// <remarks>An author who has seen the other's edit before making their own has no conflict to resolve.</remarks>
internal sealed class EditSystem(Settings settings) : GuardedSystem<EditState>(
[
    new("A", "author"), new("B", "author"),
    .. new DocEditorModel(settings).IsSaved ? [new("server", "store")] : (Lane[])[],
])
{
    private const int Server = 2;
    private const int InFlight = 1;
    private const int Arrived = 2;

    /// <summary>The outcome of a conflict, indexed by the author whose edit arrives last.</summary>
    private readonly DocEditorModel[] _outcomes =
    [
        new(settings.With(DocEditorScenario.Last, "a").Settings),
        new(settings.With(DocEditorScenario.Last, "b").Settings),
    ];

    public override EditState Initial => new([0, 0], Last: 0, IsInTurn: false, HasLost: false);

    public override ImmutableArray<Promise<EditState>> Promises =>
    [
        new(
            "no-edit-vanishes",
            state => GetOutcome(state) is not { } end || end.Kept + end.Refused == 2,
            state => $"The text should be {Model.Intended}, but A sees {TextOf(state, 0)} and B sees "
                + $"{TextOf(state, 1)}. No one gets an error."),
        new(
            "replicas-equal",
            state => GetOutcome(state)?.AreEqual != false,
            _ => "Both edits have arrived, and the two texts still differ."),
    ];

    private DocEditorModel Model => _outcomes[0];

    public override void Begin(TraceWriter writer)
    {
        for (var lane = 0; lane < Lanes.Length; lane++)
        {
            writer.AddEvent(lane, $"{(lane == Server ? "The server" : Lanes[lane].Id)} has {DocEditorModel.Base}.");
        }
    }

    public override IEnumerable<StateChange> Shown(EditState state, int lane) => [new("text", TextOf(state, lane))];

    public override IEnumerable<GuardedCommand<EditState>> Commands(EditState state) =>
        [.. Steps(state, 0), .. Steps(state, 1)];

    private DocEditorModel? GetOutcome(EditState state) =>
        !state.IsInTurn && state.Edits.All(edit => edit == Arrived) ? _outcomes[state.Last] : null;

    private string DraftOf(int author) => author == 0 ? Model.DraftOfA : Model.DraftOfB;

    private string TextOf(EditState state, int lane)
    {
        if (lane == Server)
        {
            return state.Edits.Count(edit => edit == Arrived) switch
            {
                0 => DocEditorModel.Base,
                1 => DraftOf(state.Last),
                _ => GetOutcome(state)?.TextOfA ?? Model.Intended,
            };
        }

        return (state.Edits[lane], state.Edits[1 - lane]) switch
        {
            (0, Arrived) => DraftOf(1 - lane),
            (0, _) => DocEditorModel.Base,
            (_, not Arrived) => DraftOf(lane),
            _ when state.IsInTurn => Model.Intended,
            (InFlight, _) when Model.IsSaved => DraftOf(lane),
            _ => lane == 0 ? _outcomes[state.Last].TextOfA : _outcomes[state.Last].TextOfB,
        };
    }

    private IEnumerable<GuardedCommand<EditState>> Steps(EditState state, int author)
    {
        var who = Lanes[author].Id;
        var to = Model.IsSaved ? Server : 1 - author;
        var next = state with { Edits = state.Edits.With(author, state.Edits[author] + 1) };
        var what = $"the {(Model.IsSaved ? "text" : "edit")} of {who}";
        if (state.Edits[author] == 0)
        {
            var edits = author == 0 ? "A inserts an X" : $"B deletes the {DocEditorModel.Base[Model.DeleteAt]}";
            yield return Can(edits, next with { IsInTurn = state.Edits[1 - author] == Arrived }, writer =>
            {
                writer.AddEvent(author, Sentence(edits));
                writer.Send(author, who, Model.IsSaved ? $"{who} saves the whole text." : $"{who} sends the edit.");
            });
        }
        else if (state.Edits[author] == InFlight)
        {
            var arrived = next with { Last = author };
            yield return Can($"{what} arrives", arrived, writer => Arrive(writer, arrived, author));
            yield return Resent(what, state, state.HasLost ? null : state with { HasLost = true }, (author, to, who));
        }
    }

    private void Arrive(TraceWriter writer, EditState after, int author)
    {
        var who = Lanes[author].Id;
        var other = 1 - author;
        if (!Model.IsSaved)
        {
            var applies = $"{Lanes[other].Id} applies the edit of {who}, and has {TextOf(after, other)}.";
            writer.Receive(other, who, applies);
            return;
        }

        var text = TextOf(after, Server);
        writer.Receive(Server, who, Model.IsChecked && GetOutcome(after) is not null
            ? $"The server refuses the text of {who}: it's based on an old version."
            : $"The server stores the text of {who}: {text}.");
        foreach (var lane in Enumerable.Range(0, 2).Where(lane => after.Edits[lane] != InFlight))
        {
            writer.Exchange(Server, lane, $"The server sends {text}.", $"{Lanes[lane].Id} sees {text}.");
        }
    }
}

/// <summary>The progress of both edits.</summary>
/// <param name="Edits">For each author: not made (0), in flight (1), or arrived (2).</param>
/// <param name="Last">The author whose edit arrived last.</param>
/// <param name="IsInTurn">Whether the second edit was made on top of the first.</param>
/// <param name="HasLost">Whether a message was lost.</param>
internal sealed record EditState(Sequence<int> Edits, int Last, bool IsInTurn, bool HasLost) : IDigested
{
    public void AddTo(Fingerprint digest) => digest.AddAll(Edits).Add(Last).Add(IsInTurn ? 1 : 0).Add(HasLost ? 1 : 0);
}

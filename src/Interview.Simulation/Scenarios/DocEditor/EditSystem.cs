using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.DocEditor;

/// <summary>The <c>doc-editor</c> state machine: two edits, either concurrent or sequential.</summary>
/// <remarks>An author who has seen the other's edit before making their own has no conflict to resolve.</remarks>
internal sealed class EditSystem(Settings settings) : GuardedSystem<EditState>(CreateLanes(settings))
{
    private const int A = 0;
    private const int B = 1;
    private const int Server = 2;
    private const int NotMade = 0;
    private const int InFlight = 1;
    private const int Arrived = 2;

    /// <summary>The outcome of a conflict, indexed by the author whose edit arrives last.</summary>
    private readonly DocEditorModel[] _outcomes =
    [
        new(settings.With(DocEditorScenario.Last, "a").Settings),
        new(settings.With(DocEditorScenario.Last, "b").Settings),
    ];

    public override EditState Initial => new([NotMade, NotMade], Last: 0, IsInTurn: false, HasLost: false);

    public override ImmutableArray<StateInvariant<EditState>> Promises =>
    [
        new(
            "no-edit-vanishes",
            state => GetOutcome(state) is not { } end || end.Kept + end.Refused == 2,
            state => $"The text should be {Model.Intended}, but A sees {GetText(state, A)} and B sees "
                + $"{GetText(state, B)}. No one gets an error."),
        new(
            "replicas-equal",
            state => GetOutcome(state)?.AreEqual != false,
            _ => "Both edits have arrived, and the two texts still differ."),
    ];

    /// <summary>The source of the values that don't depend on whose edit arrives last.</summary>
    private DocEditorModel Model => _outcomes[A];

    public override void Begin(TraceWriter writer)
    {
        for (var lane = 0; lane < Lanes.Length; lane++)
        {
            var who = lane == Server ? "The server" : Lanes[lane].Id;
            writer.AddEvent(lane, $"{who} has {DocEditorModel.Base}.");
        }
    }

    public override IEnumerable<StateChange> Shown(EditState state, int lane) => [new("text", GetText(state, lane))];

    public override IEnumerable<GuardedCommand<EditState>> Commands(EditState state) =>
        [.. Steps(state, A), .. Steps(state, B)];

    private static ImmutableArray<Lane> CreateLanes(Settings settings)
    {
        ImmutableArray<Lane> authors = [new("A", "author"), new("B", "author")];
        if (new DocEditorModel(settings).IsSaved)
        {
            return [.. authors, new("server", "store")];
        }

        return authors;
    }

    /// <summary>Returns the outcome of the conflict, or null unless two concurrent edits have both arrived.</summary>
    private DocEditorModel? GetOutcome(EditState state) =>
        !state.IsInTurn && state.Edits.All(edit => edit == Arrived) ? _outcomes[state.Last] : null;

    private string GetDraft(int author) => author == A ? Model.DraftOfA : Model.DraftOfB;

    private string GetText(EditState state, int lane)
    {
        if (lane == Server)
        {
            return state.Edits.Count(edit => edit == Arrived) switch
            {
                0 => DocEditorModel.Base,
                1 => GetDraft(state.Last),
                _ => GetOutcome(state)?.TextOfA ?? Model.Intended,
            };
        }

        var other = 1 - lane;
        var hasOtherArrived = state.Edits[other] == Arrived;
        if (state.Edits[lane] == NotMade)
        {
            return hasOtherArrived ? GetDraft(other) : DocEditorModel.Base;
        }

        if (!hasOtherArrived)
        {
            return GetDraft(lane);
        }

        if (state.IsInTurn)
        {
            return Model.Intended;
        }

        if (state.Edits[lane] == InFlight && Model.IsSaved)
        {
            return GetDraft(lane);
        }

        var outcome = _outcomes[state.Last];
        return lane == A ? outcome.TextOfA : outcome.TextOfB;
    }

    private IEnumerable<GuardedCommand<EditState>> Steps(EditState state, int author)
    {
        var who = Lanes[author].Id;
        var other = 1 - author;
        var to = Model.IsSaved ? Server : other;
        var next = state with { Edits = state.Edits.With(author, state.Edits[author] + 1) };
        var payload = $"the {(Model.IsSaved ? "text" : "edit")} from {who}";
        if (state.Edits[author] == NotMade)
        {
            var name = author == A ? "A inserts an X" : $"B deletes the {DocEditorModel.Base[Model.DeleteAt]}";
            yield return Can(name, next with { IsInTurn = state.Edits[other] == Arrived }, writer =>
            {
                writer.AddEvent(author, Sentence(name));
                writer.Send(
                    author, to, who, Model.IsSaved ? $"{who} saves the whole text." : $"{who} sends the edit.");
                writer.SetMessageLabel(Model.IsSaved ? "text" : "edit");
            });
        }
        else if (state.Edits[author] == InFlight)
        {
            var arrived = next with { Last = author };
            yield return Can($"{payload} arrives", arrived, writer => Arrive(writer, arrived, author));
            var afterLoss = state.HasLost ? null : state with { HasLost = true };
            yield return Resent(payload, state, afterLoss, (author, to, who));
        }
    }

    private void Arrive(TraceWriter writer, EditState after, int author)
    {
        var who = Lanes[author].Id;
        var other = 1 - author;
        if (!Model.IsSaved)
        {
            var receiveText = $"{Lanes[other].Id} applies the edit from {who}, and has {GetText(after, other)}.";
            writer.Receive(other, who, receiveText);
            return;
        }

        var text = GetText(after, Server);
        var isRefused = Model.IsChecked && GetOutcome(after) is not null;
        var result = isRefused
            ? $"The server rejects the text from {who}: it's based on an old version."
            : $"The server stores the text from {who}: {text}.";
        writer.Receive(Server, who, result);
        foreach (var lane in Enumerable.Range(0, 2).Where(lane => after.Edits[lane] != InFlight))
        {
            writer.Exchange(Server, lane, $"The server sends {text}.", $"{Lanes[lane].Id} sees {text}.", label: text);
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

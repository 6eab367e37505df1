using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Prompts;

/// <summary>What the rules would do in a turn, and how a model's decision changes that.</summary>
internal sealed class TurnProposal(Round round, NewMockEvent[] events)
{
    /// <summary>How many of its own questions a model can ask in one dive before the rules move on.</summary>
    private const int MaxProbes = 3;

    private readonly (Cue Cue, string Words)[] _remarks =
        [.. events.Where(mockEvent => mockEvent.Kind == MockEventKind.Remarked)
            .Select(mockEvent => Cue.Parse(mockEvent.Text))];

    /// <summary>
    /// The reason to consult the model: "said", "board", or "quiet". Null if the rules alone decide the turn.
    /// </summary>
    public string? Occasion => FirstCue?.Move switch
    {
        null or CueKind.RunOffer or CueKind.Suppose or CueKind.Repeated => null,
        _ when RemarkResponder.FindKind(FirstCue) is not null => null,
        _ when round.Open?.Cue!.Move is CueKind.Predict or CueKind.ChooseFix => null,
        CueKind.Answer when _remarks.Length == 1 => null, // a clear question: its answer is known, and comes at once
        _ when round.Unanswered is [.., var last] => last.Words.Length > 0 ? "said" : null,
        _ when round.Lines[^1].Cue is { Move: CueKind.Wait, Lead: TurnSource.Model, About.Length: > 0 } => null,
        CueKind.Board => "board",
        CueKind.Quiet => "quiet",
        _ => null,
    };

    /// <summary>The text of the proposal's first remark.</summary>
    public string Words => _remarks.FirstOrDefault().Words ?? "";

    /// <summary>The proposal in the format of a model's response.</summary>
    public TurnDecision AsDecision => FirstCue switch
    {
        null or { Move: CueKind.Wait } => new TurnDecision(TurnDecision.Wait, "", []),
        { Move: CueKind.Answer or CueKind.Offer } cue => new TurnDecision(TurnDecision.Say, "", cue.Subjects),
        { Move: CueKind.Pass or CueKind.Hint or CueKind.Remark } => new TurnDecision(TurnDecision.Say, Words, []),
        _ when IsCurveball => new TurnDecision(TurnDecision.Acknowledge, StatementResponder.Acks[0], []),
        { Move: CueKind.Ack or CueKind.GoOn or CueKind.LetGo } => new TurnDecision(TurnDecision.Acknowledge, Words, []),
        var cue => new TurnDecision(TurnDecision.Ask, Words, [.. MockBrief.ListIds(round.Script, cue)]),
    };

    private Cue? FirstCue => _remarks.FirstOrDefault().Cue;

    private bool IsCurveball => round.Open?.Cue!.Move is CueKind.Curveball or CueKind.Run or CueKind.Price
        && FirstCue is not { IsAside: true };

    /// <summary>Whether the candidate asked something instead of answering. A model can then only pick facts.</summary>
    private bool KeepsQuestionOpen =>
        round.Open is not null && FirstCue?.Move is CueKind.Remark or CueKind.Pass or CueKind.Answer;

    /// <summary>The events that result from a validated decision.</summary>
    public NewMockEvent[] Apply(TurnDecision decision) => decision switch
    {
        _ when KeepsQuestionOpen
            && (decision.Do != TurnDecision.Say || MockBrief.ListFacts(round.Script, decision.Used).IsEmpty) => events,
        { Do: TurnDecision.Wait } => [new Cue(CueKind.Wait, round.Unanswered.IsEmpty ? $"{FirstCue!.Move}" : "").Say()],
        { Do: TurnDecision.Acknowledge, Text: TurnValidator.WaitReply } => [GiveMoment()],
        { Do: TurnDecision.Say } when !round.Unanswered.IsEmpty => [BuildAnswer(decision)],
        _ when decision.Text == Words || IsCurveball => events,
        { Do: TurnDecision.Ask } when round.GetLines(CueKind.Probe).Count(line => line.Dive == round.Dive) < MaxProbes
            || round.Dive is null => [GetCue(decision).Say(decision.Text)],
        { Do: TurnDecision.Acknowledge } when !round.Unanswered.IsEmpty => Acknowledge(decision.Text),
        _ => events,
    };

    /// <summary>A longer message may hold part of an answer, so it isn't marked as a remark.</summary>
    private NewMockEvent GiveMoment()
    {
        var isRemark = round.Unanswered is [.., { Stated.Length: <= MessagePatterns.MaxRemarkWords }];
        var cue = new Cue(isRemark ? CueKind.Remark : CueKind.Talk, nameof(RemarkKind.Moment));
        return cue.Say(TurnValidator.WaitReply);
    }

    private NewMockEvent BuildAnswer(
        TurnDecision decision) => MockBrief.ListFacts(round.Script, decision.Used) is [_, ..] facts
        ? QuestionResponder.GiveAnswers(round, [.. facts.Take(3)], new Utterance(round.Unanswered[^1].Words))
        : new Cue(CueKind.Pass).Say(decision.Text);

    /// <summary>Attributes a question to the point, flag, or rule that it represents.</summary>
    private Cue GetCue(TurnDecision decision)
    {
        var dive = round.Dive is { } number ? round.Script.Dives[number] : null;
        bool Asks(string? line) => line is not null && decision.Text.EndsWith(line, StringComparison.Ordinal);
        if (Asks(dive?.Harder))
        {
            return new Cue(CueKind.Harder, round.Dive!.Value);
        }

        if (Asks(dive?.Easier))
        {
            return new Cue(CueKind.Easier, round.Dive!.Value);
        }

        if (FirstCue is { Move: CueKind.Board or CueKind.Quiet or CueKind.Number or CueKind.Remedy } own)
        {
            return own;
        }

        return decision.Used.Select(id => MockBrief.FindCue(round.Script, id)).FirstOrDefault(cue => cue is not null)
            ?? new Cue(CueKind.Probe);
    }

    private NewMockEvent[] Acknowledge(string words)
    {
        var next = StatementResponder.MoveOn(round);
        var move = words == TurnValidator.MoveOnReply && next.Length > 0 ? CueKind.LetGo : CueKind.Ack;
        return [new Cue(move).Say(words), .. next];
    }
}

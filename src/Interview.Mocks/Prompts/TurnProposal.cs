using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Prompts;

/// <summary>What the rules would do in a turn, and how a model's decision changes that.</summary>
internal sealed class TurnProposal(Round round, NewMockEvent[] events)
{
    /// <summary>How many of its own questions a model can ask in one dive before the rules move on.</summary>
    private const int MaxProbes = 3;

    private const int MaxFactsPerAnswer = 3;

    private readonly (Cue Cue, string Words)[] _remarks =
        [.. events.Where(mockEvent => mockEvent.Kind == MockEventKind.Remarked)
            .Select(mockEvent => Cue.Parse(mockEvent.Text))];

    /// <summary>
    /// The reason to consult the model: "said", "board", or "quiet". Null if the rules alone decide the turn.
    /// </summary>
    public string? Occasion => IsDecidedByRules() ? null : FindOccasion();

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
    public NewMockEvent[] Apply(TurnDecision decision)
    {
        if (KeepsQuestionOpen && !PicksFacts(decision))
        {
            return events;
        }

        var isReply = !round.Unanswered.IsEmpty;
        if (decision.Do == TurnDecision.Wait)
        {
            var about = isReply ? "" : $"{FirstCue!.Move}";
            return [new Cue(CueKind.Wait, about).Say()];
        }

        if (decision is { Do: TurnDecision.Acknowledge, Text: TurnValidator.WaitReply })
        {
            return [GiveMoment()];
        }

        if (decision.Do == TurnDecision.Say && isReply)
        {
            return [BuildAnswer(decision)];
        }

        if (decision.Text == Words || IsCurveball)
        {
            return events;
        }

        return decision.Do switch
        {
            TurnDecision.Ask when CanProbe() => [GetCue(decision).Say(decision.Text)],
            TurnDecision.Acknowledge when isReply => Acknowledge(decision.Text),
            _ => events,
        };
    }

    private bool IsDecidedByRules()
    {
        if (FirstCue?.Move is null or CueKind.RunOffer or CueKind.Suppose or CueKind.Repeated)
        {
            return true;
        }

        var repliesToRemark = RemarkResponder.FindKind(FirstCue) is not null;
        var isChoosing = round.Open?.Cue!.Move is CueKind.Predict or CueKind.ChooseFix;

        // The answer to a clear question is known, and comes at once.
        var answersClearQuestion = FirstCue.Move == CueKind.Answer && _remarks.Length == 1;
        return repliesToRemark || isChoosing || answersClearQuestion;
    }

    private string? FindOccasion()
    {
        if (round.Unanswered is [.., var last])
        {
            return last.Words.Length > 0 ? "said" : null;
        }

        var hasModelWaited = round.Lines[^1].Cue is { Move: CueKind.Wait, Lead: TurnSource.Model, About.Length: > 0 };
        if (hasModelWaited)
        {
            return null;
        }

        return FirstCue?.Move switch
        {
            CueKind.Board => "board",
            CueKind.Quiet => "quiet",
            _ => null,
        };
    }

    private bool PicksFacts(TurnDecision decision) =>
        decision.Do == TurnDecision.Say && !MockBrief.ListFacts(round.Script, decision.Used).IsEmpty;

    private bool CanProbe() =>
        round.Dive is null || round.GetLines(CueKind.Probe).Count(line => line.Dive == round.Dive) < MaxProbes;

    /// <summary>A longer message may hold part of an answer, so it isn't marked as a remark.</summary>
    private NewMockEvent GiveMoment()
    {
        var isRemark = round.Unanswered is [.., var last] && last.Stated.Length <= MessagePatterns.MaxRemarkWords;
        var cue = new Cue(isRemark ? CueKind.Remark : CueKind.Talk, nameof(RemarkKind.Moment));
        return cue.Say(TurnValidator.WaitReply);
    }

    private NewMockEvent BuildAnswer(TurnDecision decision)
    {
        var facts = MockBrief.ListFacts(round.Script, decision.Used);
        if (facts.IsEmpty)
        {
            return new Cue(CueKind.Pass).Say(decision.Text);
        }

        var question = new Utterance(round.Unanswered[^1].Words);
        return QuestionResponder.GiveAnswers(round, [.. facts.Take(MaxFactsPerAnswer)], question);
    }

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

        if (FirstCue is { Move: CueKind.Board or CueKind.Quiet or CueKind.Number or CueKind.Remedy } proposedCue)
        {
            return proposedCue;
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

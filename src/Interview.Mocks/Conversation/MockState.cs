using System.Collections.Immutable;
using Interview.Mocks.Sessions;
using Interview.Mocks.Whiteboards;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>The interviewer's view of a design mock: the script, the conversation so far, and the documents.</summary>
public sealed class MockState
{
    /// <summary>The first stage, in which the candidate asks about the task.</summary>
    internal const int ClarifyStage = 0;

    private readonly IReadOnlyDictionary<MockDocument, DocumentText> _documents;

    private MockState(
        QuestionBank bank,
        MockInterview mock,
        MockSession session,
        IReadOnlyDictionary<MockDocument, DocumentText> documents)
    {
        Bank = bank;
        _documents = documents;
        Mock = mock;
        Script = bank.Scripts.GetScript(mock);
        Session = session;
        var transcript = new Transcript(mock, Script, session);
        Lines = transcript.Lines;
        Open = transcript.Open;
        Dive = transcript.Dive;
    }

    public QuestionBank Bank { get; }

    public MockInterview Mock { get; }

    public MockScript Script { get; }

    public MockSession Session { get; }

    public ImmutableArray<TranscriptLine> Lines { get; }

    /// <summary>The interviewer's pending question, if any.</summary>
    public TranscriptLine? Open { get; }

    /// <summary>The zero-based index of the current deep dive, if any.</summary>
    public int? Dive { get; }

    public int Stage => Math.Min(Session.Stage, LastStage);

    /// <summary>The stage of the deep dives, or of the follow-ups.</summary>
    public int DiveStage => LastStage - 1;

    /// <summary>The stage of the drills.</summary>
    public int LastStage => Mock.Stages.Length - 1;

    /// <summary>The stage in which the candidate presents the design.</summary>
    public int DesignStage => DiveStage - 1;

    /// <summary>The lines without those about running the drawing, which come at any time and answer nothing.</summary>
    public IEnumerable<TranscriptLine> Dialogue =>
        Lines.Where(line => line.Cue?.Move is not (CueKind.DesignRun or CueKind.RunOffer));

    public Whiteboard Board => field ??= Whiteboard.Parse(GetDocumentText(MockDocument.Board));

    public bool HasDesignRuns => Mock.Workload is { IsOfferedInRounds: true };

    /// <summary>A run shows the workload, which would give away the answers of the earlier stages.</summary>
    public bool CanRunDesign => IsRunOffered && Stage >= DesignStage && !Session.IsEnded;

    /// <summary>Whether the bank's version of the mock, which the run's page uses, still has a run.</summary>
    public bool IsRunOffered => HasDesignRuns
        && Bank.Mocks.Any(mock => mock.Slug == Mock.Slug && mock.Workload is { IsOfferedInRounds: true });

    /// <summary>The notes, the estimates, and the words on the board.</summary>
    public ImmutableArray<Utterance> Written
    {
        get
        {
            if (field.IsDefault)
            {
                var notes = GetDocumentText(MockDocument.Notes);
                field = [new(notes), new(Estimates), new(string.Join('\n', Board.Labels))];
            }

            return field;
        }
    }

    /// <summary>The sizing sheet, with the results that its page has shown.</summary>
    public string Estimates =>
        GetDocumentText(MockDocument.Results) is { Length: > 0 } results
            ? results
            : GetDocumentText(MockDocument.Sizing);

    /// <summary>Returns the state of the same mock and documents at another point of its session.</summary>
    internal MockState With(MockSession session) => new(Bank, Mock, session, _documents);

    /// <summary>
    /// Creates a session from a session, or returns null if it has no mock. Omitted documents count as empty.
    /// </summary>
    public static MockState? Of(
        QuestionBank bank, MockSession session, IReadOnlyDictionary<MockDocument, DocumentText>? documents = null)
    {
        var mock = bank.FindMock(session);
        if (mock is null)
        {
            return null;
        }

        return new MockState(bank, mock, session, documents ?? ImmutableDictionary<MockDocument, DocumentText>.Empty);
    }

    public MockPrompt GetDrill(int number) => Mock.Stages[LastStage].Prompts[number];

    /// <summary>The first topic of a drill's scenario, if it has one.</summary>
    public Topic? FindTopic(int drill) => Bank.Scenarios
        .Where(scenario => scenario.Slug == GetDrill(drill).Run?.Split('?')[0])
        .SelectMany(scenario => scenario.Topics.Select(Bank.FindTopic))
        .FirstOrDefault();

    /// <summary>The indexes of the dives or drills that were asked, in that order.</summary>
    internal List<int> ListAsked(CueKind kind) => [.. GetLines(kind).Select(line => line.Cue!.Number).Distinct()];

    public DocumentText GetDocument(MockDocument kind) => _documents.GetValueOrDefault(kind) ?? new("", Number: 0);

    public string GetDocumentText(MockDocument kind) => GetDocument(kind).Text;

    /// <summary>The interviewer's lines with any of the given cue kinds.</summary>
    public IEnumerable<TranscriptLine> GetLines(params CueKind[] moves) =>
        Lines.Where(line => line.Cue is { } cue && moves.Contains(cue.Move));

    /// <summary>Whether the interviewer has used this kind of cue on this subject.</summary>
    internal bool HasCue(Cue cue) => GetLines(cue.Move).Any(line => line.Cue!.About == cue.About);
}

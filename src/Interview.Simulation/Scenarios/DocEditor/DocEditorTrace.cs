using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.DocEditor;

/// <summary>Builds the trace of both edits being made, sent, and combined.</summary>
internal sealed class DocEditorTrace
{
    private const int A = 0;
    private const int B = 1;
    private const int Server = 2;

    private readonly DocEditorModel _model;
    private readonly TraceBuilder _trace;

    private DocEditorTrace(DocEditorModel model)
    {
        _model = model;
        List<Lane> lanes = [new Lane("A", "author"), new Lane("B", "author")];
        if (model.IsSaved)
        {
            lanes.Add(new Lane("server", "store"));
        }

        _trace = new TraceBuilder([.. lanes]);
    }

    public static Trace Build(DocEditorModel model)
    {
        var run = new DocEditorTrace(model);
        run._trace.Add(A, TraceEventKind.Local, $"A inserts X at {model.InsertAt}.", Text(model.DraftOfA));
        run._trace.Add(B, TraceEventKind.Local, $"B deletes index {model.DeleteAt}.", Text(model.DraftOfB));
        run._trace.Name("deletes");
        if (model.IsSaved)
        {
            run.Save();
        }
        else
        {
            run.Exchange();
        }

        run.AddViolations();
        return run._trace.Build();
    }

    private void Save()
    {
        var first = _model.IsALast ? B : A;
        var last = _model.IsALast ? A : B;
        var saved = SendDraft(first);
        _trace.Receive(Server, saved, "The server stores it as revision 2.", Text(GetDraft(first)));
        saved = SendDraft(last);
        if (_model.IsChecked)
        {
            _trace.Receive(Server, saved, "The server rejects it: revision 1 is no longer the newest.");
            Answer(last, $"{GetName(last)} is notified of the conflict and gets the new text.");
            Answer(first, $"{GetName(first)} is told that its text is stored.");
        }
        else
        {
            _trace.Receive(Server, saved, "The server overwrites revision 2 with it.", Text(GetDraft(last)));
            Answer(first, $"{GetName(first)} loads the text.");
            Answer(last, $"{GetName(last)} is told that its text is stored.");
        }
    }

    private int SendDraft(int author) =>
        _trace.Add(author, TraceEventKind.Send, $"{GetName(author)} saves {GetDraft(author)}, based on revision 1.");

    private string GetDraft(int author) => author == A ? _model.DraftOfA : _model.DraftOfB;

    private static string GetName(int author) => author == A ? "A" : "B";

    private void Answer(int author, string text)
    {
        var sent = _trace.Add(Server, TraceEventKind.Send, $"The server answers {GetName(author)}.");
        _trace.Receive(author, sent, text, Text(_model.TextOfA));
    }

    private void Exchange()
    {
        var isCrdt = _model.Mode == DocEditorScenario.Crdt;
        var fromA = isCrdt
            ? "A sends its X with the ID of the character before it."
            : $"A sends insert({_model.InsertAt}).";
        var fromB = isCrdt
            ? "B sends the ID of the character that it deleted."
            : $"B sends delete({_model.DeleteAt}).";
        var action = _model.Mode switch
        {
            DocEditorScenario.Crdt => "merges it in",
            DocEditorScenario.Transformed => "applies it at the transformed index",
            _ => "applies it at its original index",
        };
        var sentByA = _trace.Add(A, TraceEventKind.Send, fromA);
        var sentByB = _trace.Add(B, TraceEventKind.Send, fromB);
        _trace.Receive(A, sentByB, $"A receives the edit from B and {action}.", Text(_model.TextOfA));
        _trace.Receive(
            B, sentByA,
            _model.IsPastEnd
                ? $"B receives the edit from A and can't apply it: its text ends before index {_model.InsertAt}."
                : $"B receives the edit from A and {action}.",
            Text(_model.TextOfB));
    }

    private void AddViolations()
    {
        if (_model.Kept + _model.Refused < 2)
        {
            var lost = (_model.InsertionIsKept, _model.DeletionIsKept) switch
            {
                (true, _) => "B's deletion didn't have",
                (_, true) => "A's insertion didn't have",
                _ => "neither edit had",
            };
            _trace.Add(A, TraceEventKind.Violation, $"A sees {_model.TextOfA}, B sees {_model.TextOfB}, and {lost} "
                + $"its intended result: {_model.Intended}.");
        }

        if (!_model.AreEqual)
        {
            _trace.Add(B, TraceEventKind.Violation, "The two authors now see different texts, and will from now on.");
        }
    }

    private static StateChange Text(string text) => new("text", text);
}

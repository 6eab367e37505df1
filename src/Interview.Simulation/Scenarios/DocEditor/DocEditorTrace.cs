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
        Lane[] authors = [new Lane("A", "author"), new Lane("B", "author")];
        _trace = new TraceBuilder(model.IsSaved ? [.. authors, new Lane("server", "store")] : [.. authors]);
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

        run.Judge();
        return run._trace.Build();
    }

    private void Save()
    {
        var (first, firstName, firstText) = _model.IsALast ? (B, "B", _model.DraftOfB) : (A, "A", _model.DraftOfA);
        var (last, lastName, lastText) = _model.IsALast ? (A, "A", _model.DraftOfA) : (B, "B", _model.DraftOfB);
        var saved = _trace.Add(first, TraceEventKind.Send, $"{firstName} saves {firstText}, made from revision 1.");
        _trace.Receive(Server, saved, "The server stores it as revision 2.", Text(firstText));
        saved = _trace.Add(last, TraceEventKind.Send, $"{lastName} saves {lastText}, made from revision 1.");
        if (_model.IsChecked)
        {
            _trace.Receive(Server, saved, "The server refuses it: revision 1 is no longer the newest.");
            Answer(last, $"{lastName} is told of the conflict and gets the new text.");
            Answer(first, $"{firstName} is told that its text is stored.");
        }
        else
        {
            _trace.Receive(Server, saved, "The server overwrites revision 2 with it.", Text(lastText));
            Answer(first, $"{firstName} loads the text.");
            Answer(last, $"{lastName} is told that its text is stored.");
        }
    }

    private void Answer(int author, string text)
    {
        var sent = _trace.Add(Server, TraceEventKind.Send, $"The server answers {(author == A ? "A" : "B")}.");
        _trace.Receive(author, sent, text, Text(_model.TextOfA));
    }

    private void Exchange()
    {
        var (fromA, fromB, done) = _model.Mode switch
        {
            DocEditorScenario.Crdt => (
                "A sends its X with the identity of the character before it.",
                "B sends the identity of the character that it deleted.",
                "merges it in"),
            DocEditorScenario.Transformed => (
                $"A sends insert({_model.InsertAt}).",
                $"B sends delete({_model.DeleteAt}).",
                "moves its index by the own edit and makes it"),
            _ => (
                $"A sends insert({_model.InsertAt}).",
                $"B sends delete({_model.DeleteAt}).",
                "makes it at the index as sent"),
        };
        var sentByA = _trace.Add(A, TraceEventKind.Send, fromA);
        var sentByB = _trace.Add(B, TraceEventKind.Send, fromB);
        _trace.Receive(A, sentByB, $"A receives the edit of B and {done}.", Text(_model.TextOfA));
        _trace.Receive(
            B, sentByA,
            _model.IsPastEnd
                ? $"B receives the edit of A and can't make it: its text ends before index {_model.InsertAt}."
                : $"B receives the edit of A and {done}.",
            Text(_model.TextOfB));
    }

    private void Judge()
    {
        if (_model.Kept + _model.Refused < 2)
        {
            var lost = (_model.InsertionIsKept, _model.DeletionIsKept) switch
            {
                (true, _) => "the deletion of B",
                (_, true) => "the insertion of A",
                _ => "either edit",
            };
            _trace.Add(A, TraceEventKind.Violation, $"A sees {_model.TextOfA}, B sees {_model.TextOfB}, and {lost} "
                + $"is not what was meant: {_model.Intended}.");
        }

        if (!_model.AreEqual)
        {
            _trace.Add(B, TraceEventKind.Violation, "The two authors now see different texts, and will from now on.");
        }
    }

    private static StateChange Text(string text) => new("text", text);
}

using Interview.Mocks.Conversation;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>Finds the box of the candidate's drawing that a drill is about.</summary>
public static class DrillLocation
{
    /// <summary>Returns null unless one box stands out, because marking the wrong one would mislead.</summary>
    public static BoardLabel? FindBox(MockState state, int drill)
    {
        var matches = ListBrokenParts(state.Mock, drill)
            .Concat(state.Script.Drills[drill].Needs.Written)
            .Select(phrase => state.Board.Boxes.Where(box => new Phrases(phrase).AreIn(Describe(box))).ToList())
            .FirstOrDefault(found => found.Count > 0);
        return matches is [var only] ? only : null;
    }

    private static IEnumerable<string> ListBrokenParts(MockInterview mock, int drill) =>
        from part in mock.Diagram.Parts
        from mention in part.Mentions
        let step = mock.Diagram.Steps[mention.Step]
        where mention.IsBroken && step.Stage == mock.Stages.Length - 1 && step.Item == drill + 1
        select part.Name;

    /// <summary>A box's label, and its kind in the words of the scripts.</summary>
    private static Utterance Describe(BoardLabel box)
    {
        var kind = BoardLabelClassifier.Classify(box);
        return new Utterance(kind == BoardNodeKind.ThirdParty ? $"{box.Name}. third party" : $"{box.Name}. {kind}");
    }
}

using Interview.Mocks.Conversation;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>Finds the box of the candidate's drawing that a drill is about.</summary>
internal static class DrillLocation
{
    /// <summary>Returns null unless one box stands out, because marking the wrong one would mislead.</summary>
    public static BoardLabel? FindBox(Round round, int drill)
    {
        var matches = WorkedDiagram.ListBrokenParts(round.Mock, drill)
            .Concat(round.Script.Drills[drill].Needs.Written)
            .Select(phrase => round.Board.Boxes.Where(box => new Phrases(phrase).AreIn(Describe(box))).ToList())
            .FirstOrDefault(found => found.Count > 0);
        return matches is [var only] ? only : null;
    }

    /// <summary>A box's label, and its kind in the words of the scripts.</summary>
    private static Utterance Describe(BoardLabel box)
    {
        var kind = BoardLabelClassifier.Classify(box);
        return new Utterance(kind == BoardNodeKind.ThirdParty ? $"{box.Name}. third party" : $"{box.Name}. {kind}");
    }
}

using Interview.Mocks.Conversation;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>What the candidate's confirmations establish about a drawing. Proposals establish nothing.</summary>
internal static class ConfirmedDesign
{
    /// <summary>The boxes whose kinds are confirmed.</summary>
    public static IEnumerable<DesignBox> ListBoxes(Round round)
    {
        if (round.Design is null)
        {
            return [];
        }

        return round.Design.Model.Design.Boxes
            .Zip(ListAnswered(round, SetupStep.Kinds), (box, isAnswered) => (Box: box, IsAnswered: isAnswered))
            .Where(pair => pair.IsAnswered)
            .Select(pair => pair.Box);
    }

    /// <summary>The scenarios to ask about on the confirmed paths. A new box off those paths doesn't matter.</summary>
    public static IEnumerable<(string Scenario, DesignBox Box)> ListQuestions(Round round)
    {
        if (round.Design is null || ListAnswered(round, SetupStep.Paths).Contains(false))
        {
            return [];
        }

        return round.Design.Model.Questions.Where(question => ListBoxes(round).Contains(question.Box));
    }

    /// <summary>The worked design's boxes of a kind that isn't drawn. An "other" box could be any of them.</summary>
    public static IEnumerable<DesignBox> ListMissingBoxes(Round round)
    {
        if (round.Design is null || round.Design.NextStep == SetupStep.Kinds)
        {
            return [];
        }

        var drawn = round.Design.Model.Design.Boxes;
        if (drawn.Count == 0)
        {
            return [];
        }

        return round.Mock.Workload!.Worked.Boxes
            .Where(box => box.Kind is BoxKind.Cdn or BoxKind.Cache or BoxKind.Queue or BoxKind.Objects)
            .Where(box => drawn.All(drawnBox => drawnBox.Kind != box.Kind && drawnBox.Kind != BoxKind.Other));
    }

    /// <summary>Names the missing kinds and flows, but not parts: a box of another kind may do a part's job.</summary>
    public static IEnumerable<string> ListGaps(Round round)
    {
        var missingKinds = ListMissingBoxes(round).Select(box => box.Kind).Distinct().Select(DesignText.GetName);
        if (round.Design is null || round.Design.NextStep is SetupStep.Kinds or SetupStep.Paths)
        {
            return missingKinds;
        }

        var missingPaths = round.Design.Model.Paths
            .Where(path => path.Home is null)
            .Select(path => $"a path for “{path.Flow.Name}”");
        return missingKinds.Concat(missingPaths);
    }

    private static IEnumerable<bool> ListAnswered(Round round, SetupStep step) => round.Design!.Proposals
        .Where(proposal => proposal.Step == step)
        .Select(proposal => round.Board.Confirmations.GetValueOrDefault(proposal.Field) == proposal.Value);
}

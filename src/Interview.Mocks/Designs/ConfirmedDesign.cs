using Interview.Mocks.Conversation;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>What the candidate's confirmations establish about a drawing. Proposals establish nothing.</summary>
internal static class ConfirmedDesign
{
    /// <summary>The boxes whose kinds are confirmed.</summary>
    public static IEnumerable<DesignBox> ListBoxes(Round round) => round.Design?.Model.Design.Boxes
        .Zip(ListAnswered(round, SetupStep.Kinds)).Where(pair => pair.Second).Select(pair => pair.First) ?? [];

    /// <summary>The scenarios that the confirmed paths invite. A new box off those paths doesn't matter.</summary>
    public static IEnumerable<(string Scenario, DesignBox Box)> ListQuestions(Round round) =>
        round.Design is { } design && !ListAnswered(round, SetupStep.Paths).Contains(false)
            ? design.Model.Questions.Where(question => ListBoxes(round).Contains(question.Box))
            : [];

    /// <summary>The worked design's boxes of a kind that isn't drawn. An "other" box could be any of them.</summary>
    public static IEnumerable<DesignBox> ListMissingBoxes(Round round)
    {
        if (round.Design is not { NextStep: > SetupStep.Kinds, Model.Design.Boxes: [_, ..] drawn })
        {
            return [];
        }

        return round.Mock.Workload!.Worked.Boxes
            .Where(box => box.Kind is BoxKind.Cdn or BoxKind.Cache or BoxKind.Queue or BoxKind.Objects)
            .Where(box => drawn.All(own => own.Kind != box.Kind && own.Kind != BoxKind.Other));
    }

    /// <summary>Names the missing kinds and flows, but not parts: a box of another kind may do a part's job.</summary>
    public static IEnumerable<string> ListGaps(Round round)
    {
        var paths = round.Design is { NextStep: > SetupStep.Paths } design ? design.Model.Paths : [];
        return ListMissingBoxes(round).Select(box => box.Kind).Distinct().Select(DesignText.GetName)
            .Concat(paths.Where(path => path.Home is null).Select(path => $"a path for “{path.Flow.Name}”"));
    }

    private static IEnumerable<bool> ListAnswered(Round round, SetupStep step) => round.Design!.Proposals
        .Where(proposal => proposal.Step == step)
        .Select(proposal => round.Board.Confirmations.GetValueOrDefault(proposal.Field) == proposal.Value);
}

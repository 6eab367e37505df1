using Interview.Data.Hiring.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets;

/// <summary>Makes a question set from imported or selected questions.</summary>
internal sealed class SelectionSets(QuestionSets sets, SetImports imports)
{
    public const int MaxQuestions = 100;

    /// <summary>Not a file name, because candidates read a set's title unless a job title is entered.</summary>
    public const string Title = "Technical screening";

    private const int MaxMinutes = 24 * 60;
    private const int MinutesStep = 5;

    public static SetDefinition CreateDraft(IReadOnlyList<Question> questions)
    {
        var estimate = questions.Take(MaxQuestions).Sum(RowDefaults.EstimateMinutes);
        var roundedUp = MinutesStep * (int)Math.Ceiling((double)estimate / MinutesStep);
        var minutes = Math.Min(roundedUp, MaxMinutes);
        var parts = questions.Take(MaxQuestions).Select(RowDefaults.CreatePart).Distinct();
        return new SetDefinition([new SetSection("Questions", Points: 1, minutes, IsShuffled: false, [.. parts])], []);
    }

    /// <summary>Returns the set that was already made from these questions, or a new one.</summary>
    public async Task<Result<Guid>> FindOrCreate(Guid user, Guid team, IReadOnlyList<Question> questions)
    {
        var draft = CreateDraft(questions);
        var teamSets = await sets.ListForTeam(user, team) ?? [];
        var generatedSets = teamSets.Where(set => set.Title.StartsWith(Title, StringComparison.Ordinal)).ToList();
        foreach (var summary in generatedSets)
        {
            var existing = await sets.Find(user, team, summary.Id);
            if (existing is { Draft.Sections: [var onlySection] }
                && onlySection.Parts.SequenceEqual(draft.Sections[0].Parts))
            {
                return summary.Id;
            }
        }

        var title = generatedSets.Count == 0 ? Title : $"{Title} {generatedSets.Count + 1}";
        return await imports.Save(user, team, new SetDraft(title, draft));
    }
}

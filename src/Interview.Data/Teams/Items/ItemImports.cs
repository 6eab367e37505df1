using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Questions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Items;

/// <summary>Adds many questions to a team at once.</summary>
public sealed class ItemImports
{
    private readonly TeamAuthorizer _authorizer;
    private readonly ExerciseProofs _proofs;

    internal ItemImports(TeamAuthorizer authorizer, ExerciseProofs proofs)
    {
        _authorizer = authorizer;
        _proofs = proofs;
    }

    /// <summary>Saves the questions that the team doesn't have yet, all or none.</summary>
    /// <returns>The team's ID for each question, in order.</returns>
    public async Task<TeamResult<IReadOnlyList<string>>> Save(
        Guid user, Guid organization, ImmutableArray<Question> questions, CancellationToken cancel = default)
    {
        if (!await _proofs.AreValid(user, questions, cancel))
        {
            return await _authorizer.Refuse(user, organization, TeamRight.Curate, TeamOutcome.InvalidExercise, cancel);
        }

        return await _authorizer.Write(user, organization, TeamRight.Curate, work => Save(work, questions), cancel);
    }

    private static async Task<TeamResult<IReadOnlyList<string>>> Save(
        TeamContext work, ImmutableArray<Question> questions)
    {
        await work.Lock();
        var rows = await work.Db.OwnQuestions
            .Where(row => row.OwnerId == work.Organization && row.OwnerKind == OwnerKind.Organization
                && row.State != ItemState.Retired)
            .Select(row => new { row.Id, row.Source })
            .ToListAsync();
        var idsByText = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var row in rows)
        {
            var id = OwnQuestions.FormatId(row.Id);
            idsByText.TryAdd(OwnQuestions.GetTextWithoutId(row.Source, id), id);
        }

        var added = questions.Where(question => idsByText.TryAdd(OwnQuestions.GetTextWithoutId(question), question.Id));
        var outcome = await TeamItems.Save(work, [.. added]);
        if (outcome != TeamOutcome.Succeeded)
        {
            return outcome;
        }

        return new(outcome, [.. questions.Select(question => idsByText[OwnQuestions.GetTextWithoutId(question)])]);
    }
}

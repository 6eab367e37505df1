using System.Collections.Immutable;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Questions.Kinds;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Finds a team's questions whose answer key was changed in an assessment, but not in the question.</summary>
public sealed class OutdatedKeys(
    TeamAuthorizer authorizer, TeamQuestionStore questionStore, QuestionSnapshots snapshots)
{
    /// <summary>
    /// Lists the questions with an outdated answer key. A question's latest correction applies until its prompt or
    /// options change.
    /// </summary>
    public Task<IReadOnlyList<OutdatedKey>?> List(Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<OutdatedKey>>(user, teamId, TeamRight.Read, async context =>
        {
            var assessments = context.QueryAssessments().Select(row => row.Id);
            var rows = await context.Db.Corrections
                .Where(row => assessments.Contains(row.AssessmentId))
                .ToListAsync(cancel);
            var outdated = new List<OutdatedKey>();
            var byQuestion = rows.Where(row => OwnQuestions.IsOwn(row.QuestionId))
                .GroupBy(row => row.QuestionId, StringComparer.Ordinal);
            foreach (var corrections in byQuestion)
            {
                if (await FindOutdatedKey(context, corrections, cancel) is { } found)
                {
                    outdated.Add(found);
                }
            }

            return outdated;
        }, cancel);

    private static OutdatedKey? Compare(ChoiceQuestion asked, IReadOnlyList<int> key, ChoiceQuestion current)
    {
        var options = current.Options.Select(option => option.Text.Html).ToList();
        var positions = asked.Options.Select(option => options.IndexOf(option.Text.Html)).ToList();
        var hasRemovedOption = positions.Contains(-1);
        if (asked.Prompt.Html != current.Prompt.Html || hasRemovedOption)
        {
            return null;
        }

        var correct = key.Select(index => positions[index]).ToImmutableArray();
        var isFixed = current.Options.Index().All(option => option.Item.IsRight == correct.Contains(option.Index));
        return isFixed ? null : new OutdatedKey(current, correct);
    }

    private async Task<OutdatedKey?> FindOutdatedKey(
        TeamContext context, IGrouping<string, CorrectionRow> corrections, CancellationToken cancel)
    {
        var latest = corrections
            .Select(row => CorrectionEntry.Deserialize(row).LastOrDefault(entry => !entry.IsLeftOut))
            .MaxBy(entry => entry?.DecisionId);
        if (latest?.Key is null)
        {
            return null;
        }

        if (await questionStore.FindQuestion(context, corrections.Key, cancel) is not ChoiceQuestion current)
        {
            return null;
        }

        var snapshot = await snapshots.Load(context.Db, current.Id, latest.CorrectedHash, cancel);
        return snapshot is ChoiceQuestion asked ? Compare(asked, latest.Key, current) : null;
    }
}

/// <summary>A team's question that still has its old answer key.</summary>
/// <param name="Question">The question's current version.</param>
/// <param name="CorrectOptions">The indexes of the options that the team counted as correct.</param>
public sealed record OutdatedKey(ChoiceQuestion Question, ImmutableArray<int> CorrectOptions);

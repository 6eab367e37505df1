using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Assessing;

/// <summary>Decides what a candidate is asked: other questions, or other numbers, than those before.</summary>
internal sealed class SeatQuestions(FrozenQuestions questions)
{
    /// <summary>What the next candidate of an assessment gets.</summary>
    public async Task<List<SessionStarter.Asked>> Draw(
        InterviewDb db, AssessmentRow assessment, CancellationToken cancel)
    {
        var set = await TeamQueries.SetOf(db, assessment, cancel);
        var seed = SetDraw.NewSeed();
        var drawn = SetDraw.Pick(set, seed);
        var varied = await Varied(db, drawn.SelectMany(items => items), cancel);
        var taken = await Taken(db, assessment, varied, cancel);
        var seeds = varied.ToDictionary(
            question => question.Id,
            question => VariantDraw.Draw(question, seed, [.. taken[question.ContentHash]]).Seed,
            StringComparer.Ordinal);
        return
        [
            .. drawn.SelectMany((items, place) => items.Select(item => new SessionStarter.Asked(
                $"{place + 1}",
                set.Definition.Sections[place].Title,
                item.Question,
                item.ContentHash,
                ToKeep: null)
            {
                Seed = seeds.TryGetValue(item.Question, out var variant) ? variant : null,
            })),
        ];
    }

    /// <summary>The seeds that earlier candidates have, by the text of the question.</summary>
    private static async Task<ILookup<string, ulong>> Taken(
        InterviewDb db, AssessmentRow assessment, List<Question> varied, CancellationToken cancel)
    {
        var quiz = Papers.QuizOf(assessment.Id);
        var hashes = varied.ConvertAll(question => question.ContentHash);
        var asked = hashes.Count == 0
            ? []
            : await db.Sessions
                .Where(session => session.Quiz == quiz)
                .Join(
                    db.SessionItems.Where(item => hashes.Contains(item.ContentHash)),
                    session => session.Id,
                    item => item.SessionId,
                    (_, item) => new { item.ContentHash, item.Seed })
                .ToListAsync(cancel);
        return asked.ToLookup(item => item.ContentHash, item => unchecked((ulong)item.Seed), StringComparer.Ordinal);
    }

    /// <summary>Those of some questions that have variants; the answer to such a question is never public.</summary>
    private async Task<List<Question>> Varied(
        InterviewDb db, IEnumerable<FrozenItem> items, CancellationToken cancel)
    {
        var varied = new List<Question>();
        foreach (var item in items.Where(item => !item.IsPublic))
        {
            var question = await questions.Find(db, item.Question, item.ContentHash, cancel);
            if (question.Family is not null)
            {
                varied.Add(question);
            }
        }

        return varied;
    }
}

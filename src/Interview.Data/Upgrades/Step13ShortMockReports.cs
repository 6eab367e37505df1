using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Mocks.Reports;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Stores each short mock's questions, answers, and results as text, since its engine is gone.</summary>
internal sealed class Step13ShortMockReports(
    IQuestionSource questions, QuestionSnapshots snapshots, ILogger<Step13ShortMockReports> log) : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var ids = await db.ShortMocks.Where(row => row.Report == null).Select(row => row.Id).ToListAsync(cancel);
        foreach (var id in ids)
        {
            await Conversion.Run(db, log, id, () => Freeze(db, id, cancel), cancel);
        }
    }

    private static FrozenLine ToResult(ShortMockAnswer answer, string text) =>
        new($"Your answer ({(answer.IsMissed ? "a mistake" : "correct")})", text);

    private async Task Freeze(InterviewDb db, Guid id, CancellationToken cancel)
    {
        var query = db.ShortMocks.Where(row => row.Id == id);
        var interview = ShortMocks.ToInterview(await query.SingleAsync(cancel));
        var hash = interview.Answers.FirstOrDefault(answer => answer.Step == ShortMockStep.Check)?.Subject;
        var stored = await db.Contents.SingleOrDefaultAsync(row => row.Hash == hash, cancel);
        var check = stored is null ? null : snapshots.Restore(stored);
        var sections = interview.Answers
            .GroupBy(answer => GetTitle(answer.Step), StringComparer.Ordinal)
            .Select(part => new FrozenSection(
                part.Key, Score: "", [.. part.SelectMany(answer => ListLines(interview, answer, check))]));
        var headline = interview.FinishedOn is null ? "You didn't finish this short mock." : "";
        var report = new FrozenReport("Short mock", headline, [.. sections]).Serialize();
        await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Report, report), cancel);
    }

    private static string GetTitle(ShortMockStep step) => step switch
    {
        ShortMockStep.Opening or ShortMockStep.OpeningRating => "Opening question",
        ShortMockStep.Check => "Short question",
        ShortMockStep.FollowUp or ShortMockStep.FollowUpRating => "Follow-up",
        _ => "Drill",
    };

    private static FrozenLine[] ListCheckLines(ShortMockAnswer answer, Question? check)
    {
        if (check is null or UnreadableQuestion)
        {
            return [new("", "The question has been revised since."), ToResult(answer, answer.Text)];
        }

        var given = answer.Text.Length == 0 ? "I don't know" : check.Describe(answer.Text).Plain;
        var key = new FrozenLine("The correct answer", check.RightAnswer.Plain);
        return [new("", check.Prompt.Plain), ToResult(answer, given), key];
    }

    private FrozenLine[] ListLines(ShortMock interview, ShortMockAnswer answer, Question? check) =>
        answer.Step switch
        {
            ShortMockStep.Opening => [new("", FindOpening(answer.Subject)), new("You", answer.Text)],
            ShortMockStep.Check => ListCheckLines(answer, check),
            ShortMockStep.FollowUp => [new("", answer.Subject.Trim('"')), new("You", answer.Text)],
            ShortMockStep.Prediction =>
                [new("", $"{interview.Drill?.Question.Trim('"')} {answer.Subject}"), ToResult(answer, answer.Text)],
            ShortMockStep.Fix => [new("", "How would you fix it?"), ToResult(answer, answer.Text)],
            _ => [new("By your own account", answer.Text)],
        };

    /// <summary>An opening's subject is the ID of an open question, or else the topic's slug.</summary>
    private string FindOpening(string subject) =>
        (questions.Find(subject) as OpenQuestion)?.Prompt.Plain ?? "Explain the idea to me, and give an example.";
}

using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.MultipleChoice;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Web.Study.Practice;
using Interview.Web.Tests.Study.Today;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>Plays a session through the services that its page calls, and records it in the model.</summary>
internal sealed class RandomSessionPlayer(IServiceProvider services, Guid user, Random random, LearnerModel model)
{
    private readonly QuizSessions _sessions = services.GetRequiredService<QuizSessions>();
    private readonly PracticeSessions _practice = services.GetRequiredService<PracticeSessions>();
    private readonly Student _student = new(services, user);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Plays to the end, or sometimes stops early.</summary>
    public async Task Play(string url)
    {
        var session = await _student.GetSession(url);
        var expected = new ExpectedSession(url, model.MorningList.Day, session.Mode == QuizMode.Exam);
        var stopAt = random.Next(4) == 0 ? random.Next(1, 6) : int.MaxValue;
        var asked = new HashSet<string>(StringComparer.Ordinal);
        for (var index = 0; index < session.Items.Length; index++)
        {
            var item = session.Items[index];
            var outcome = "unanswered";
            if (index < stopAt && (!expected.IsExam || HasResponses(item.Question)))
            {
                var score = await (expected.IsExam ? AnswerInExam(session, item) : Practice(session, item));
                var hints = (await _student.GetSession(url)).Items[index].Hints;
                outcome = model.Answer(item.Question, score, hints) ? "correct" : "missed";
                await services.GetRequiredService<QuestionPicker>().AskNext(user, await _student.GetSession(url));
                session = await _student.GetSession(url);
            }

            // Practice can stop at any time, so its result leaves out the question that was on the screen.
            if (asked.Add(item.Question.Id) && (outcome != "unanswered" || session.Wishes is null))
            {
                expected.Questions.Add(outcome);
            }
        }

        await _sessions.Finish(user, session.Id, Cancel);
        model.Sessions.Add(expected);
    }

    private static bool HasResponses(Question question) => question
        is ChoiceQuestion or TrueFalseQuestion or NumericQuestion or OrderQuestion or MatchQuestion or ClozeQuestion;

    /// <summary>Answers, and sometimes changes the answer. Only the final one counts.</summary>
    private async Task<double> AnswerInExam(Session session, SessionItem item)
    {
        var credit = await Submit(session, item, attempt: 1, DrawResponse(item.Question));
        if (random.Next(3) == 0)
        {
            credit = await Submit(session, item, attempt: 2, DrawResponse(item.Question));
        }

        return credit;
    }

    /// <summary>Takes hints, tries, and reveals at random. Returns the first try's grade.</summary>
    private async Task<double> Practice(Session session, SessionItem item)
    {
        if (!HasResponses(item.Question) || random.Next(8) == 0)
        {
            await Reveal(session.Id, item.Index);
            return 0;
        }

        var hints = random.GetItems([0, 0, 0, 1, 2], 1)[0];
        for (var hint = 0; hint < hints; hint++)
        {
            Assert.Equal(new Done(), await _practice.RecordHint(user, session.Id, item.Index, Cancel));
        }

        var grade = await Submit(session, item, attempt: 1, DrawResponse(item.Question));
        if ((await _sessions.Find(user, session.Id, Cancel))!.Items[item.Index].IsSettled)
        {
            return grade;
        }

        if (random.Next(3) == 0)
        {
            await Reveal(session.Id, item.Index);
        }
        else
        {
            await Submit(session, item, attempt: 2, Student.Response(item.Question, isRight: true));
        }

        return grade;
    }

    /// <summary>Draws a right, wrong, or partly right response.</summary>
    private string DrawResponse(Question question)
    {
        var right = Student.Response(question, isRight: true);
        return (random.Next(3), question, right.Split(',')) switch
        {
            (0, _, _) => Student.Response(question, isRight: false),
            (1, MultipleChoiceQuestion, [_, _, ..] parts) => string.Join(',', parts[1..]),
            (1, OrderQuestion or MatchQuestion, var parts) => string.Join(',', [parts[1], parts[0], .. parts[2..]]),
            _ => right,
        };
    }

    /// <summary>Returns the response's grade, before any penalty.</summary>
    private async Task<double> Submit(Session session, SessionItem item, int attempt, string response)
    {
        var result = await _sessions.Answer(
            new Submission(user, session.Id, item.Index, attempt, response, Confidence: null), Cancel);
        Assert.True(result is RecordedAnswer, $"{item.Question.Id}: {result.Refusal}");
        return item.Question.GradeAnswer(result.Succeeded().Answer.Response).Score;
    }

    private async Task Reveal(Guid session, int index)
    {
        var item = (await _sessions.Find(user, session, Cancel))!.Items[index];
        Assert.NotNull((await _practice.Reveal(user, session, item, Cancel)).Succeeded().Copy);
    }
}

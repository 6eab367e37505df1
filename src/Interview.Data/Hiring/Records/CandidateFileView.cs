using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Questions;
using Interview.Questions.Kinds.Code;

namespace Interview.Data.Hiring.Records;

/// <summary>How much of a candidate's file a viewer can see.</summary>
/// <param name="NamesMembers">Whether the file names the members who made decisions or downloaded it.</param>
/// <param name="InUse">The questions that other candidates may still get.</param>
internal sealed record CandidateFileView(bool NamesMembers, IReadOnlySet<string> InUse)
{
    /// <summary>Whether to include reserved questions' text and answer keys, as only the team's copy does.</summary>
    public bool HasReserved { get; init; }

    /// <summary>Whether the candidate downloads the file themselves.</summary>
    public bool IsSelfService { get; private init; }

    /// <summary>Whether to include the total score.</summary>
    public bool HasScore { get; private init; } = true;

    /// <summary>Whether to include the text and answer keys of questions no longer in use.</summary>
    public bool HasQuestions { get; private init; } = true;

    /// <summary>The cutoff time for included decisions, or null to omit all decisions, grades, and notes.</summary>
    public DateTimeOffset? JudgedUntil { get; private init; } = DateTimeOffset.MaxValue;

    /// <summary>
    /// Returns the view for self-service downloads: what the candidate's page shows, plus more once the decision is
    /// sent.
    /// </summary>
    /// <param name="interview">The interview whose decision stands in for the test's, if any.</param>
    public CandidateFileView ToSelfService(
        CandidateRow row, LiveInterviewRow? interview, AssessmentTerms terms, bool isScoreShown)
    {
        // A message that wasn't emailed may never have reached them, so changing the decision takes it back.
        var isTold = row.SentDecision == row.Decision || row.DecisionEmailState == EmailState.Sent;
        var toldAt = isTold ? row.DecisionSentAt : null;
        if (interview is not null && interview.SentDecision == interview.Decision)
        {
            toldAt ??= interview.DecisionSentAt;
        }

        return this with
        {
            IsSelfService = true,
            HasScore = isScoreShown || toldAt is not null,
            HasQuestions = terms.Shows == CandidateView.Answers,
            JudgedUntil = toldAt,
        };
    }

    /// <summary>
    /// Converts an answer. For an auto-graded answer, showing the points would reveal the answer key.
    /// </summary>
    public CandidateFileAnswer ToFiledAnswer(AttemptItem item, DateTimeOffset? savedAt)
    {
        var canDisclose = !InUse.Contains(item.Question.Id)
            && !InUse.Contains(item.Solution.Id)
            && (HasReserved || !QuestionIds.IsReserved(item.Question.Id));
        var showsQuestion = canDisclose && HasQuestions;
        var showsGrades = JudgedUntil is not null;
        var showsScore = showsQuestion || (showsGrades && (canDisclose || item.TakesGrades));
        return new CandidateFileAnswer(item.Question.Title, DescribeResponse(item), savedAt, item.Took)
        {
            Uncounted = item.Uncounted?.Text ?? item.FailedCode,
            Question = showsQuestion ? (item.Question.Prompt.Plain, item.CorrectAnswer.Plain) : null,
            Score = showsScore && item.Score is { } score ? (score * item.Points, item.Points) : null,
            IsLeftOut = item.IsLeftOut,
            Grades = showsGrades ? [.. item.Grades.Select(grade => ToFiledGrade(grade.Grade))] : [],
        };

        CandidateFileGrade ToFiledGrade(RubricGrade givenGrade) => new(
            givenGrade.Found.Length,
            item.Rubric.Length,
            showsQuestion ? [.. givenGrade.Found.Order().Select(point => item.Rubric[point].Plain)] : [],
            givenGrade.Comment);
    }

    private static string? DescribeResponse(AttemptItem item)
    {
        if (item.Response is not { } savedResponse)
        {
            return null;
        }

        if (item.Question is not CodeQuestion && item.Question.Read(savedResponse).Response is { } response)
        {
            return item.Question.Describe(response).Plain;
        }

        return savedResponse;
    }
}

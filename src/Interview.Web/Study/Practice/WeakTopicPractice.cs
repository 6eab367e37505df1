using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Practice.Choosing;
using Interview.Practice.Coaching;
using Interview.Questions.Kinds.Open;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Practice;

/// <summary>Starts a session with one question from each of a learner's weak topics.</summary>
internal sealed class WeakTopicPractice(QuestionPicker picker, DayReader days, TimeProvider time)
{
    public static string GetLabel(int count) =>
        count == 1 ? "Practice my shakiest topic" : $"Practice my {count} shakiest topics";

    /// <summary>A self-check can't change a topic's standing, so open questions are left out.</summary>
    private ILookup<string, PracticeCandidate> Candidates => field ??= picker.Questions
        .Where(question => question is not OpenQuestion)
        .Select(QuestionPicker.ToCandidate)
        .ToLookup(candidate => candidate.Topic, StringComparer.Ordinal);

    /// <summary>Returns the session's ID, or null if no topic is weak.</summary>
    public async Task<Guid?> Start(Guid? user)
    {
        if (await days.Load(user) is not { } day)
        {
            return null;
        }

        var chooser = new PracticeChooser(day.Coached.Progress, day.Learner.Answers.Skills, [], time.GetUtcNow());
        ImmutableArray<string> questions =
            [.. day.Coached.WeakTopics.Select(Choose).OfType<string>().Take(PracticeOptions.MaxQuestions)];
        if (questions.IsEmpty)
        {
            return null;
        }

        var options = new PracticeOptions(Wish.Best, questions.Length, Modules: [], Kinds: [])
        {
            Questions = questions,
            Title = "Your shakiest topics",
            ReturnUrl = "/practice",
        };
        return await picker.Start(day.User, options, day.Learner.Settings.AsksCertainty);

        // Cramming's order is a new question first, and otherwise the one that was answered longest ago.
        string? Choose(string topic) => chooser.Choose(Candidates[topic], Wish.Cram)?.Question;
    }
}

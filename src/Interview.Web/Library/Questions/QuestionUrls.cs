using Interview.Data.Questions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Search;

namespace Interview.Web.Library.Questions;

/// <summary>The URLs where questions are answered.</summary>
internal static class QuestionUrls
{
    /// <summary>Gets the URL of a question's own page.</summary>
    public static string Get(Question question) =>
        question is CodeQuestion exercise && !OwnQuestions.IsOwn(question.Id)
            ? $"/code/{exercise.Name}"
            : $"/questions/{question.Id}";

    /// <summary>Gets the URL that asks a question as part of a list, so that Next stays in that list.</summary>
    /// <param name="number">The question's one-based place in the list.</param>
    public static string GetInList(Question question, SearchQuery list, int number)
    {
        if (question is CodeQuestion)
        {
            return Get(question);
        }

        return $"{Get(question)}?list={Uri.EscapeDataString(list.GetPageUrl(1))}&at={number}";
    }

    /// <summary>Gets the URL that asks a question after a scenario.</summary>
    /// <param name="link">The scenario with its settings, such as <c>quorum?w=2</c>.</param>
    public static string GetAfterScenario(Question question, string link) =>
        $"{Get(question)}?scenario={Uri.EscapeDataString(link)}";

    /// <summary>Gets the URL of a topic's questions, or of a module's topics.</summary>
    public static string GetListUrl(string slug) => $"/questions?topic={slug}";
}

using Interview.Data.Questions;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Converts team question IDs to URL slugs.</summary>
internal static class TeamQuestionIds
{
    private const string Prefix = OwnQuestions.SubjectSlug + "/";

    /// <summary>The URL segment that identifies a question.</summary>
    public static string ToSlug(string id) => id[Prefix.Length..];
}

using Interview.Data.Questions;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Converts between team question IDs and URL slugs.</summary>
internal static class TeamQuestionIds
{
    private const string Prefix = OwnQuestions.SubjectSlug + "/";

    /// <summary>The URL segment that identifies a question.</summary>
    public static string ToSlug(string id) => id[Prefix.Length..];

    /// <summary>The question ID for a URL slug.</summary>
    public static string ToId(string slug) => Prefix + slug;
}

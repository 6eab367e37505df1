using Interview.Data.Questions;
using Interview.Data.Teams.Items;

namespace Interview.Web.Features.Teams.Items;

/// <summary>The ids of a team's questions in the addresses of its pages.</summary>
internal static class ItemIds
{
    private const string Prefix = OwnQuestions.Module + "/";

    /// <summary>The part of the address that names a question.</summary>
    public static string Slug(this TeamItem item) => SlugOf(item.Question.Id);

    public static string SlugOf(string id) => id[Prefix.Length..];

    /// <summary>The id of the question that an address names.</summary>
    public static string Of(string slug) => Prefix + slug;
}

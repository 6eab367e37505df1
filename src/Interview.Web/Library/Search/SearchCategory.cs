namespace Interview.Web.Library.Search;

/// <summary>The kinds of searchable items. Their names appear in the URL and the form.</summary>
public enum SearchCategory
{
    Questions,
    Guides,
    Scenarios,
    Designs,
    Glossary,
    Lookups,
    Manual,
    Quizzes,
    Plans,
    Tools,
}

/// <summary>Labels for search categories.</summary>
internal static class SearchCategoryLabels
{
    /// <summary>Gets a category's singular label, such as <c>Guide</c>.</summary>
    public static string GetSingular(SearchCategory category) => category switch
    {
        SearchCategory.Quizzes => "Quiz",
        SearchCategory.Lookups => "Guide",
        SearchCategory.Manual => "Docs",
        _ => category.ToString().TrimEnd('s'),
    };

    public static string GetPlural(SearchCategory category) => category switch
    {
        SearchCategory.Lookups => "Products and choices",
        SearchCategory.Manual => "Docs",
        _ => category.ToString(),
    };
}

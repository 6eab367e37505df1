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
}

/// <summary>Labels for search categories.</summary>
internal static class SearchCategoryLabels
{
    /// <summary>Gets a category's singular label, such as <c>Guide</c>.</summary>
    public static string GetSingular(SearchCategory category) => category switch
    {
        SearchCategory.Questions => "Question",
        SearchCategory.Guides => "Guide",
        SearchCategory.Scenarios => "Scenario",
        SearchCategory.Designs => "Design",
        SearchCategory.Lookups => "Lookup",
        _ => category.ToString(),
    };
}

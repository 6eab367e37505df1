using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Interview.Web.Shared.Controls;

/// <summary>A list keeps its filters, sort order, and page only in the URL.</summary>
internal static class ListUrl
{
    /// <summary>The name of the sort query parameter. Additional lists on a page add a prefix.</summary>
    public const string Sort = "sort";

    /// <summary>The name of the page number query parameter.</summary>
    public const string Page = "page";

    /// <summary>Gets the page's URL without a query string.</summary>
    public static string GetUnfilteredUrl(this NavigationManager navigation) => new Uri(navigation.Uri).AbsolutePath;

    /// <summary>Determines whether the current URL has a query string.</summary>
    public static bool HasQuery(this NavigationManager navigation) =>
        navigation.Uri.Contains('?', StringComparison.Ordinal);

    /// <summary>Gets all query parameters by name.</summary>
    public static Dictionary<string, StringValues> ParseQuery(this NavigationManager navigation) =>
        QueryHelpers.ParseQuery(new Uri(navigation.Uri).Query);

    /// <summary>Gets a query parameter's value, or null if it has none.</summary>
    public static string? GetQueryValue(this NavigationManager navigation, string name)
    {
        var value = navigation.ParseQuery().GetValueOrDefault(name).ToString().Trim();
        return value.Length > 0 ? value : null;
    }

    /// <summary>Returns the URL with one parameter changed, or removed if null. It resets to the first page.</summary>
    public static string WithQueryValue(this NavigationManager navigation, string name, string? value) =>
        "/" + navigation.ToBaseRelativePath(navigation.GetUriWithQueryParameters(
            new Dictionary<string, object?>(StringComparer.Ordinal) { [Page] = null, [name] = value }));
}

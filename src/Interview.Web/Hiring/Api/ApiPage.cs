using System.ComponentModel;
using System.Globalization;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Api;

/// <summary>One page of a list response.</summary>
internal sealed record ApiPage<T>(
    IReadOnlyList<T> Items,
    [property: Description("Send it as after to get the next page; null on the last one.")] string? Next);

/// <summary>The paging parameters of a list request.</summary>
internal sealed class PageQuery
{
    [FromQuery(Name = "after"), Description("The value of next from the previous page.")]
    public string? After { get; init; }

    [FromQuery(Name = "limit"), Description("How many items, from 1 to 100. The default is 50.")]
    public int? Limit { get; init; }
}

/// <summary>Cursor-based paging. Items are ordered oldest first, so paging never skips new items.</summary>
internal static class Paging
{
    private const int DefaultPageSize = 50;
    private const int MaxPageSize = 100;

    /// <summary>Loads the page that the client requested.</summary>
    /// <param name="read">Reads a number of items after a key, or returns null if the list doesn't exist.</param>
    /// <param name="key">Selects an item's unique, stable sort key.</param>
    /// <param name="show">Converts an item to its API representation.</param>
    /// <param name="owner">The name of the parent resource, for the not-found message.</param>
    /// <typeparam name="TKey">The sort key's type. Its default value sorts before all items.</typeparam>
    /// <typeparam name="TItem">The type of a stored item.</typeparam>
    /// <typeparam name="TShown">The type of an item in the response.</typeparam>
    public static async Task<Results<Ok<ApiPage<TShown>>, ProblemHttpResult>> LoadPage<TKey, TItem, TShown>(
        this PageQuery query,
        Func<TKey, int, Task<IReadOnlyList<TItem>?>> read,
        Func<TItem, TKey> key,
        Func<TItem, TShown> show,
        string owner)
        where TKey : struct, IParsable<TKey>
    {
        var after = default(TKey);
        if (!string.IsNullOrEmpty(query.After)
            && !TKey.TryParse(query.After, CultureInfo.InvariantCulture, out after))
        {
            return ApiProblems.Create(StatusCodes.Status400BadRequest, "Send the last page's next as after.");
        }

        // Read one extra item to find out whether another page follows.
        var size = Math.Clamp(query.Limit ?? DefaultPageSize, 1, MaxPageSize);
        if (await read(after, size + 1) is not { } items)
        {
            return ApiProblems.NotFound(owner);
        }

        var next = items.Count > size ? $"{key(items[size - 1])}" : null;
        return TypedResults.Ok(new ApiPage<TShown>([.. items.Take(size).Select(show)], next));
    }
}

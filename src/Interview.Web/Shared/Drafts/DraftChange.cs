using Interview.Data.Drafts;

namespace Interview.Web.Shared.Drafts;

/// <summary>The request body that autosaves a form's draft.</summary>
/// <remarks>It comes as JSON by PUT, which no other site can send, so it needs no token that could expire.</remarks>
/// <param name="Fields">The values of the form's fields, by name.</param>
/// <param name="Number">The version number of the draft to replace.</param>
/// <param name="Owner">Who typed it, if the page knew: someone else may be signed in by now.</param>
internal sealed record DraftChange(Dictionary<string, string?[]?>? Fields, int Number, Guid? Owner)
{
    /// <summary>The 413 response for a draft that's too long.</summary>
    public static IResult TooLarge => TypedResults.Text("", statusCode: StatusCodes.Status413PayloadTooLarge);

    /// <summary>The 404 response for a draft of something that's gone. The browser then deletes its copy.</summary>
    public static IResult Deleted => TypedResults.NotFound<object>(new { IsDeleted = true });

    /// <summary>Gets a field's values in a form that every database accepts.</summary>
    public string[] GetValues(string name) =>
    [
        .. (Fields?.GetValueOrDefault(name) ?? [])
            .Select(value => (value ?? "").Replace("\0", "", StringComparison.Ordinal).ReplaceLineEndings("\n")),
    ];

    /// <summary>Confirms that the text was saved, or returns the current text instead.</summary>
    /// <param name="sent">The text to save.</param>
    /// <param name="current">The currently stored draft.</param>
    /// <param name="fields">Converts a draft's text to form fields.</param>
    /// <param name="owner">Whose draft it is, for a page that was rendered before they were a visitor.</param>
    public static IResult CreateResponse(string sent, Draft current, Func<string, object> fields, Guid? owner = null)
    {
        if (current.Text == sent)
        {
            return TypedResults.Ok<object>(new { current.Number, Owner = owner });
        }

        return TypedResults.Ok<object>(new { current.Number, Other = fields(current.Text) });
    }
}

namespace Interview.Web.Shared;

/// <summary>One value of a field that a form repeats. An endpoint binds an array of them.</summary>
/// <remarks>With <c>[FromForm] string[]</c>, ASP.NET Core 10 throws as the app starts. Pages can bind that.</remarks>
/// <param name="Text">The value as it was sent.</param>
internal readonly record struct FormValue(string Text)
{
    /// <summary>Wraps any text. Parameter binding finds this method by convention.</summary>
    public static bool TryParse(string? text, out FormValue value)
    {
        value = new FormValue(text ?? "");
        return true;
    }
}

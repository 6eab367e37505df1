using System.Globalization;
using Interview.Mocks.Sessions;

namespace Interview.Data.Partners;

/// <summary>A user's preferences for partner practice.</summary>
/// <param name="Name">The display name shown to partners.</param>
/// <param name="Level">The user's target level.</param>
/// <param name="Languages">The languages in which the user can interview.</param>
public sealed record PartnerProfile(string Name, InterviewLevel Level, Languages Languages = Languages.English)
{
    /// <summary>The maximum length of a display name.</summary>
    public const int MaxNameLength = 30;

    /// <summary>The interview roles that the user wants to take.</summary>
    public Turns Turns { get; init; }

    /// <summary>The user's preferred design problem, or null for any.</summary>
    public string? Wish { get; init; }

    /// <summary>Whether the user has confirmed being at least 18.</summary>
    public bool IsAdult { get; init; }

    /// <summary>Whether the user accepts proposals outside their available hours.</summary>
    public bool TakesQuestions { get; init; } = true;

    /// <summary>Whether the name is valid. Digits and most symbols are rejected to keep contact details out.</summary>
    internal bool HasValidName => Name.Length <= MaxNameLength && Name.Any(char.IsLetter) && Name.All(IsAllowedInName);

    private static bool IsAllowedInName(char character) =>
        char.IsLetter(character)
        || character is ' ' or '-' or '\'' or '’'
        || char.GetUnicodeCategory(character) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;
}

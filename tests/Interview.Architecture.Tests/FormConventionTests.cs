using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>Keeps one way to post a form. See "Forms" in <c>src/docs/pages.md</c>.</summary>
public sealed class FormConventionTests
{
    /// <summary>The forms whose response isn't a page. A script sends them, or they download a file.</summary>
    private static readonly string[] FormsWithoutPage =
    [
        "BookmarkButton.razor", "ChallengeProgressForm.razor", "RoomDocument.razor", "RoomForm.razor",
        "RunningAttempt.razor", "ScorecardPage.razor", "TimedExerciseEditor.razor", "UserPage.razor",
    ];

    /// <summary>The endpoints of those forms, and of other requests that scripts send.</summary>
    private static readonly string[] PostEndpoints =
    [
        "AssessmentEndpoints.cs", "BookmarkEndpoints.cs", "CalculatorEndpoints.cs", "ChallengeEndpoints.cs",
        "DebriefPreviewEndpoints.cs", "DesignRunEndpoints.cs", "DocumentVersionEndpoints.cs", "EditPreviewEndpoints.cs",
        "MatchEndpoints.cs", "PartnerQueueEndpoints.cs", "PasskeyEndpoints.cs", "RoomEndpoints.cs",
        "ScreenEndpoints.cs", "TimedExerciseEndpoints.cs", "UnsubscribeEndpoints.cs", "UserEndpoints.cs",
    ];

    private static IEnumerable<string> WebSource =>
        Repository.Files("src/Interview.Web", "*.razor").Concat(Repository.Files("src/Interview.Web", "*.cs"));

    [Fact]
    public void A_form_that_leads_to_a_page_is_a_PostForm() => Assert.Equal(
        FormsWithoutPage, ListMatches(WebSource, "<form\\s[^>]*method=\"post\""));

    [Fact]
    public void Only_PostForm_uses_Blazor_s_own_form_handling() =>
        Assert.Equal(["PostForm.razor"], ListMatches(WebSource, "<EditForm|@formname"));

    [Fact]
    public void Only_scripts_and_the_API_post_to_an_endpoint() => Assert.Equal(
        PostEndpoints,
        ListMatches(
            WebSource.Where(file => !Repository.Relative(file).Contains("/Hiring/Api/", StringComparison.Ordinal)),
            @"\.MapPost\("));

    /// <summary>A provider's sign-in comes back in a redirect, which has no form to show a refusal in.</summary>
    [Fact]
    public void No_URL_says_what_a_form_did() => Repository.AssertNone(
        ListMatches(
            WebSource.Where(file => !Repository.Relative(file).Contains("/Accounts/", StringComparison.Ordinal)),
            "[?&](saved|done|sent|deleted|merged|late|nothing|error|refused|refusal)="));

    private static IEnumerable<string> ListMatches(IEnumerable<string> files, string pattern)
    {
        var regex = new Regex(pattern, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10));
        return files.Where(file => regex.IsMatch(File.ReadAllText(file)))
            .Select(file => Path.GetFileName(file))
            .Order(StringComparer.Ordinal);
    }
}

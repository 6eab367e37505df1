using System.Net;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Posts the forms of every page in the ways that can go wrong.</summary>
/// <remarks>Each form starts from the same database, so one that deletes something doesn't affect the next.</remarks>
[Trait("Category", "CI")]
public sealed class EveryFormTests(AppWithForms app) : IClassFixture<AppWithForms>
{
    /// <summary>The forms that store more when the same press arrives twice. No script may resend them.</summary>
    private static readonly string[] RepeatingForms =
        ["/mock/sessions/{}/act hint", "/mock/sessions/{}/act say", "/operating/users/{}/export"];

    private readonly List<string> _findings = [];

    [Fact]
    public async Task Another_site_and_another_person_are_refused_and_change_nothing()
    {
        await app.Reset();
        using var other = new FormClient(app.Address);
        await AppWithForms.SignIn(other, "Reviewer");
        var before = app.Database.CountRows();

        foreach (var form in app.Forms)
        {
            HttpStatusCode[] fromOtherSites =
            [
                await app.Owner.Post(form, ("Sec-Fetch-Site", "cross-site")),
                await app.Owner.Post(form, ("Sec-Fetch-Site", "same-site")),
                await app.Owner.Post(form, ("Origin", "http://other.example")),
                await app.Owner.Post(form, ("Origin", "null")),
            ];
            Check(form, "ran for another site", fromOtherSites.All(status => status == HttpStatusCode.BadRequest));
            Check(form, "ran for another person", await other.Post(form) == HttpStatusCode.BadRequest);
        }

        Assert.InRange(app.Forms.Count, 100, int.MaxValue);
        AssertNoFindings();
        Assert.Equal(before, app.Database.CountRows());
    }

    [Fact]
    public async Task A_visitors_forms_still_work_after_they_sign_in_in_another_tab()
    {
        await app.Reset();
        using var visitor = new FormClient(app.Address);
        await visitor.Enter($"/quiz/{QuizPage.Slug}", "/quiz/{} start");
        var forms = await app.FindForms(visitor);
        await AppWithForms.SignIn(visitor, "Viewer");
        var signedIn = $"{app.Database.File}.signed-in";
        app.Database.CopyTo(signedIn);

        // The account pages' own forms, such as the one to sign in, are gone once someone has signed in.
        foreach (var form in forms.Where(form => !form.Action.StartsWith("/account/", StringComparison.Ordinal)))
        {
            app.Database.RestoreFrom(signedIn);
            var status = await visitor.Post(form, ("Origin", app.Address.GetLeftPart(UriPartial.Authority)));
            Check(form, $"got {status}", status != HttpStatusCode.BadRequest && (int)status < 500);
        }

        Assert.InRange(forms.Count, 30, int.MaxValue);
        AssertNoFindings();
    }

    [Fact]
    public async Task A_press_that_arrives_twice_stores_nothing_more()
    {
        foreach (var form in app.Forms)
        {
            await app.Reset();
            var press = ("Idempotency-Key", $"{Guid.NewGuid():n}");
            var first = await app.Owner.Post(form, press);
            var once = app.Database.CountRows();
            var second = await app.Owner.Post(form, press);

            var grown = app.Database.CountRows().Where(table => table.Value > once[table.Key]).ToList();
            var isKnown = RepeatingForms.Contains(form.Name, StringComparer.Ordinal);
            Check(form, $"got {first} and {second}", (int)first < 500 && (int)second < 500);
            Check(form, $"stored more: {string.Join(' ', grown)}", isKnown || grown.Count == 0);
            Check(form, "is enhanced, so the browser may send it twice", !isKnown || !form.IsEnhanced);
            Check(form, "no longer repeats, so remove it from the list", !isKnown || grown.Count > 0);
        }

        AssertNoFindings();
    }

    [Fact]
    public async Task A_text_that_is_too_long_is_not_stored()
    {
        const string Word = "overlong ";
        var text = string.Concat(Enumerable.Repeat(Word, 50_000));
        foreach (var form in app.Forms.Where(form => form.TextNames.Count > 0))
        {
            await app.Reset();
            var status = await app.Owner.Post(form.WithText(text));

            Check(form, $"got {status}", (int)status < 500);
            Check(form, "stored all or part of it", !app.Database.Contains(Word));
        }

        AssertNoFindings();
    }

    private void AssertNoFindings() => Assert.True(_findings.Count == 0, string.Join('\n', _findings));

    private void Check(FoundForm form, string problem, bool isRight)
    {
        if (!isRight)
        {
            _findings.Add($"{form.Name} {problem}");
        }
    }
}

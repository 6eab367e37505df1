using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Cluster;

public sealed class AbandonedSignInTests(Chromium chromium, Site site) : SiteTest(chromium, site)
{
    [Fact]
    public async Task After_30_abandoned_sign_ins_the_older_of_two_open_ones_still_works()
    {
        // Plain HTTP means HTTP/1.1, where nginx allows only 8 KB of cookies.
        var challenge = $"{Site.Address}account/with/Company";
        const string Abandon = "async url => { await fetch(url, { redirect: 'manual' }); }";
        Site.Provider.Person++;
        var page = await NewBrowser();
        await page.GotoAsync($"{Site.Address}account/sign-in");
        for (var attempt = 0; attempt < 30; attempt++)
        {
            await page.EvaluateAsync(Abandon, challenge);
        }

        var older = await page.APIRequest.GetAsync(challenge, new() { MaxRedirects = 0 });
        await page.EvaluateAsync(Abandon, challenge);
        await page.GotoAsync(older.Headers["location"]);

        await Expect(page.Locator("h1")).ToHaveTextAsync("Create your account");
    }
}

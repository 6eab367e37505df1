using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>A test that goes through the pages of the app.</summary>
public abstract class TourTest(Chromium chromium, FilledApp app) : BrowserTest(chromium, app)
{
    private protected Tour Tour => app.Tour;

    /// <summary>The addresses of all pages that have something to show.</summary>
    protected IEnumerable<string> Addresses =>
        Tour.Addresses.Where(address => !address.Contains(Tour.Missing, StringComparison.Ordinal));

    /// <summary>Signs in as a member of the team.</summary>
    protected async Task<Visitor> SignIn(Visitor visitor, string role = Tour.Owner)
    {
        var account = new AccountPages(visitor.Page, App) { Email = Tour.EmailOf(role) };
        await account.SignIn(HiringTeam.Password);
        await Expect(account.Heading).ToHaveTextAsync("Account");
        return visitor;
    }

    /// <summary>Returns the URLs of the pages whose HTML contains any of the given strings.</summary>
    protected async Task<IReadOnlyList<string>> PagesWith(params string[] texts)
    {
        var found = new List<string>();
        foreach (var address in Addresses)
        {
            var html = await (await Visitor.Context.APIRequest.GetAsync(address)).TextAsync();
            if (texts.Any(text => html.Contains(text, StringComparison.Ordinal)))
            {
                found.Add(address);
            }
        }

        return found;
    }
}

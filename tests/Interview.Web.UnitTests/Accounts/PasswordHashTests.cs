using Interview.Web.Site.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Interview.Web.UnitTests.Accounts;

public sealed class PasswordHashTests
{
    [Fact]
    public async Task A_password_is_hashed_as_often_as_OWASP_asks_for_SHA_512()
    {
        var builder = AppLauncher.CreateBuilder([], configure: null);
        builder.AddInterview();

        await using var app = builder.Build();

        Assert.Equal(210_000, app.Services.GetRequiredService<IOptions<PasswordHasherOptions>>().Value.IterationCount);
    }
}

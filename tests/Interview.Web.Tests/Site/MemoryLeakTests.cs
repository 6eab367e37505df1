using System.Runtime.CompilerServices;
using Interview.Questions.Tests;
using Interview.Web.Shared.Content;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site;

/// <summary>
/// Each test makes three objects, and checks the second. The first can be what a library's static state was created
/// with, and the last can still be on a thread's stack.
/// </summary>
[Collection(nameof(MemoryLeakTests))]
[CollectionDefinition(nameof(MemoryLeakTests), DisableParallelization = true)]
[Trait("Category", "Slow")]
[Trait("Category", "CI")]
public sealed class MemoryLeakTests
{
    [Fact]
    public async Task A_disposed_app_is_freed()
    {
        WeakReference[] apps = [await UseAndDisposeApp(), await UseAndDisposeApp(), await UseAndDisposeApp()];

        AssertIsFreed(apps[1]);
    }

    [Fact]
    public async Task Reloading_the_content_frees_the_earlier_bank()
    {
        await using var app = new EditedApp();
        var browser = app.CreateClient();
        var banks = new List<WeakReference>();
        for (var edit = 1; edit <= 3; edit++)
        {
            await Browse(browser);
            banks.Add(app.ReplaceBank(edit));
        }

        AssertIsFreed(banks[1]);
    }

    private static void AssertIsFreed(WeakReference reference)
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        Assert.False(reference.IsAlive);
    }

    private static async Task<WeakReference> UseAndDisposeApp()
    {
        await using var app = new SmallApp();
        await Browse(app.CreateClient());
        return new WeakReference(app.Services);
    }

    private static async Task Browse(HttpClient browser)
    {
        await browser.Page(await browser.StartQuiz("first"));
        await browser.Answer("replication/overlap", ("answer", "0"));
        foreach (var url in new[] { "/", "/guides", "/practice", "/progress", "/questions?q=quorum", "/mock" })
        {
            await browser.Page(url);
        }
    }

    private sealed class EditedApp : SmallApp
    {
        /// <summary>Edits a question, reloads the content, and returns the bank that was replaced.</summary>
        [MethodImpl(MethodImplOptions.NoInlining)]
        public WeakReference ReplaceBank(int edit)
        {
            var content = Services.GetRequiredService<LiveContent>();
            var replaced = content.Current.Bank;
            Bank.Write(
                "questions/replication/overlap.md",
                Samples.SingleChoice.Replace("title: ", $"title: Edit {edit} of ", StringComparison.Ordinal));
            content.Refresh();
            Assert.NotSame(replaced, content.Current.Bank);
            return new WeakReference(replaced);
        }
    }
}

using Interview.Data.Hiring.Sets;
using Interview.Web.Hiring.Sets;

namespace Interview.Web.UnitTests.Hiring;

public sealed class SetEditingTests
{
    [Fact]
    public async Task A_change_waits_for_a_slow_save_so_that_the_older_one_cannot_win()
    {
        var (slow, stored) = (new TaskCompletionSource(), new List<string>());
        var editing = new SetEditSession(Titled("First"), async (_, changed) =>
        {
            await (changed.Title == "Older" ? slow.Task : Task.CompletedTask);
            stored.Add(changed.Title);
            return new SetSaveResult(changed, null);
        });

        var saves = Task.WhenAll(editing.Change(Titled("Older")), editing.Change(Titled("Newer")));
        slow.SetResult();
        await saves;

        Assert.Equal(["Older", "Newer"], stored);
        Assert.Equal("Newer", editing.Draft.Title);
    }

    private static SetDraft Titled(string title) => new(title, SetDefinition.Empty);
}

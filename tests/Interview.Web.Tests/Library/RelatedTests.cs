using Bunit;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library;

public sealed class RelatedTests : BunitContext
{
    [Theory]
    [InlineData(1.0, "A harder one like it", "level-3")]
    [InlineData(0.5, "Another one like it", "level-1")]
    [InlineData(null, "Another one like it", "level-1")]
    public void Only_a_correct_answer_leads_to_a_harder_question(double? score, string words, string next)
    {
        using var content = new ContentFolder();
        foreach (var level in Enumerable.Range(1, 3))
        {
            content.Write(
                $"questions/replication/level-{level}.md",
                $"---\nid: replication/level-{level}\ntitle: Level {level}\nkind: numeric\ntopic: replication/quorum\n"
                + $"level: {level}\nsources: [gifford-1979]\nanswer: 1\n---\n\nHow many?\n\n## Why\n\nBecause.\n");
        }

        var bank = content.Load();
        Services.AddSingleton(bank);

        var link = Render<RelatedLinks>(related => related
            .Add(links => links.Question, bank.Find("replication/level-2")!)
            .Add(links => links.Asked, ["replication/level-2"])
            .Add(links => links.IsCorrect, score >= 1)).Find("a");

        Assert.Equal(
            (words, $"/questions/replication/{next}"),
            (link.QuerySelector("strong")!.TextContent, link.GetAttribute("href")));
    }
}

using Interview.Mocks.Prompts;

namespace Interview.Mocks.Tests.Solo;

public sealed class FollowUpPromptTests
{
    private const string Planned = "How hard is it to guess a link?";
    private const string NotPlain = "isn't a short question in plain text";
    private const string Judges = "praises the candidate, or claims a test result";

    [Theory]
    [InlineData(Planned, null)]
    [InlineData("Your last code was abc. What's the next one, and who can work that out?", null)]
    [InlineData("You start at 5,000. Who can work out the next code?", null)]
    [InlineData("That can't work.", NotPlain)]
    [InlineData("Have you read https://example.com?", NotPlain)]
    [InlineData("Why a **counter**?", NotPlain)]
    [InlineData("Why\0?", NotPlain)]
    [InlineData("What if you get 777,000 links a second?", "makes up a number")]
    [InlineData("Have you considered a unique constraint?", "gives an answer away")]
    [InlineData("Great answer. Why a counter?", Judges)]
    [InlineData("Exactly! Why a counter?", Judges)]
    [InlineData("That's absolutely right. Why a counter?", Judges)]
    [InlineData("Your design is solid. Why a counter?", Judges)]
    [InlineData("I ran it, and nothing broke. Why a counter?", Judges)]
    [InlineData("Your fix holds. Why a counter?", Judges)]
    [InlineData("Well done. " + Planned, Judges)]
    public void A_wording_only_asks_and_adds_nothing(string wording, string? error) =>
        Assert.Equal(error, FindError(wording));

    [Fact]
    public void A_long_wording_is_rejected() => Assert.Equal(NotPlain, FindError(new string('x', 300) + "?"));

    private static string? FindError(string wording) =>
        new FollowUpPrompt("Shorten links.", "How do you make a code?", "A counter from 5,000.", Planned)
            .FindError(wording, new PlayedRound().Round.Script);
}

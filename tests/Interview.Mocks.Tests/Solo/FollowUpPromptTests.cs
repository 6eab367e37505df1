using System.Text.Json;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;

namespace Interview.Mocks.Tests.Solo;

public sealed class FollowUpPromptTests
{
    private const string Reply = """{"reaction": "Fine.", "followUp": "Why?", "answer": "Because."}""";

    private readonly PlayedSolo _played = new PlayedSolo("payments").SkipTo("dive-1");

    [Fact]
    public void The_model_gets_the_question_its_checks_the_board_and_the_words_as_data()
    {
        _played.Stored.Draw("Checkout → Stripe");
        _played.Send(_played.CreateCommand() with { Texts = ["Retry."], Pointed = ["Stripe", "gone"] });

        var sent = JsonElement.Parse(FollowUpPrompt.ForStep(_played.Current).Build().UserMessage);

        Assert.StartsWith("The provider doesn't answer", Read("question"), StringComparison.Ordinal);
        Assert.Equal(3, sent.GetProperty("checks").GetArrayLength());
        Assert.Contains("n0 --> n1", Read("board"), StringComparison.Ordinal);
        Assert.Equal(
            ("Retries a timed-out charge with a new key.", "Stripe", "Retry."),
            (Read("redFlag"), Read("pointed"), Read("answer")));

        string Read(string name) => sent.GetProperty(name).GetString()!;
    }

    [Theory]
    [InlineData("a ")]
    [InlineData("限")]
    public void The_longest_answer_and_a_large_board_stay_within_1500_words_and_the_reply_says_so(string word)
    {
        _played.Stored.Draw(string.Join(", ", Enumerable.Range(0, 200).Select(box => $"API → Worker {box}")));
        _played.Answer(string.Concat(Enumerable.Repeat(word, StepHandler.MaxTextLength / word.Length)));
        var prompt = FollowUpPrompt.ForStep(_played.Current);

        var request = prompt.Build();

        Assert.InRange(request.CountWords(), 400, 1500);
        Assert.Contains("only the start", prompt.Parse("model", Reply)!.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(30, true)]
    [InlineData(31, false)]
    public void A_reaction_has_at_most_30_words(int words, bool isUsed)
    {
        _played.Answer("Retry.");
        var reply = Reply.Replace("Fine.", string.Join(' ', Enumerable.Repeat("so", words)), StringComparison.Ordinal);

        Assert.Equal(isUsed, FollowUpPrompt.ForStep(_played.Current).Parse("model", reply) is not null);
    }
}

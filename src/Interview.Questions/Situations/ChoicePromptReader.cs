using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Questions.Reading;

namespace Interview.Questions.Situations;

/// <summary>Reads a take without a scenario, whose decision is one of a few options.</summary>
internal static class ChoicePromptReader
{
    public static readonly ImmutableArray<string> Keys = ["situation", "ask", "options", "lesson"];

    private const int MinOptions = 3;
    private const int MaxOptions = 6;

    /// <summary>Returns null unless it's a single-choice question on the topic that's always the same.</summary>
    public static DecisionPrompt? FromQuestion(Question? question, string topic)
    {
        if (question is not SingleChoiceQuestion { Family: null, IsRetired: false } choice || choice.Topic != topic)
        {
            return null;
        }

        var options = choice.Options.Select(option =>
            new ControlOption(option.Text with { Html = option.LabelHtml }, Reply: FindReply(option)));
        var control = new DecisionControl("Options", [.. choice.KeepsOrder ? options : Shuffle(options)]);
        return new DecisionPrompt(choice.Prompt, "What's your answer?", [control], choice.Explanation);
    }

    public static DecisionPrompt Read(Fields take, FaultList faults)
    {
        var options = take.Maps("options").Select(map => ReadOption(map, faults)).ToList();
        if (options.Count is < MinOptions or > MaxOptions || options.Count(option => option.Reply is null) != 1)
        {
            faults.Add(
                take.LineOf("options"),
                $"A take needs {MinOptions} to {MaxOptions} options, of which one is correct.",
                "Give every option a reply, except the correct one.");
        }

        var control = new DecisionControl("Options", [.. Shuffle(options)]);
        return new DecisionPrompt(
            RichText.Of(take.Text("situation")), take.Text("ask"), [control], RichText.Of(take.Text("lesson")));
    }

    /// <summary>An option's feedback rebuts its misconception, so that has to come first.</summary>
    private static RichText? FindReply(ChoiceOption option)
    {
        if (option.IsRight)
        {
            return null;
        }

        var feedback = option.Feedback ?? RichText.Of("Not quite.");
        if (option.Misconception is not { } name)
        {
            return feedback;
        }

        var claim = RichText.Of($"Misconception: “{name.TrimEnd('.')}.”");
        return new RichText($"<p><b>{claim.Html}</b></p>{feedback.Html}", $"{claim.Plain} {feedback.Plain}");
    }

    private static ControlOption ReadOption(YamlMap map, FaultList faults)
    {
        var option = new Fields(map, faults, ["text", "reply"]);
        var reply = option.OptionalText("reply");
        return new ControlOption(RichText.Of(option.Text("text")), Reply: reply is null ? null : RichText.Of(reply));
    }

    /// <summary>Authors tend to write the correct option first, so the order comes from the texts alone.</summary>
    private static IEnumerable<ControlOption> Shuffle(IEnumerable<ControlOption> options) =>
        options.OrderBy(option => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes(option.Label.Plain))));
}

using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;

namespace Interview.Web.Interviews.Ai;

/// <summary>Has the operator's model word a deep dive's follow-up. If it can't, the script's wording stays.</summary>
internal sealed partial class AiInterviewer(
    AiClient client, AiWarmUpService warmUp, AiRateLimiter limits, ILogger<AiInterviewer> log)
{
    /// <summary>Returns null unless a typed answer awaits its follow-up, and the model's wording is usable.</summary>
    public async Task<FollowUpWorded?> WordFollowUp(StepState state, HttpContext visitor)
    {
        if (!client.IsOn || state.Step.Kind != StepKind.Dive)
        {
            return null;
        }

        var dive = new OpenStep(state);
        if (dive.Answers.IsEmpty)
        {
            // The model can load while the candidate answers.
            _ = warmUp.WarmUp(state.Round.Session.Id, visitor);
            return null;
        }

        if (!dive.AsksFollowUp || dive.Answers[0].Length == 0 || !limits.Allow(visitor))
        {
            return null;
        }

        var prompt = new FollowUpPrompt(state.Round.Mock.Opening.Plain, dive.Question, dive.Answers[0], dive.FollowUp!);
        if (await client.RequestTurn(prompt.Build(), visitor.RequestAborted) is not { } reply)
        {
            return null;
        }

        var wording = FollowUpPrompt.Parse(reply);
        var error = wording is null ? "isn't in the requested format" : prompt.FindError(wording, state.Round.Script);
        if (error is not null)
        {
            LogUnusable(error);
            client.RecordRejectedTurn();
            return null;
        }

        client.RecordAcceptedTurn();
        return new FollowUpWorded(wording!) { Step = state.Step.Id };
    }

    [LoggerMessage(LogLevel.Warning, "The AI model's follow-up {Error}, so the script's was asked.")]
    private partial void LogUnusable(string error);
}

using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;

namespace Interview.Web.Interviews.Ai;

/// <summary>Has the operator's model respond to a spoken answer. If it can't, the script goes on.</summary>
internal sealed class AiInterviewer(AiClient client, AiRateLimiter limits)
{
    /// <summary>Returns null unless an answer with words is being checked, and the model's reply is usable.</summary>
    public async Task<ModelReplied?> Reply(StepState state, HttpContext visitor)
    {
        if (client.ModelName is not { } model || !new SpokenStep(state).AwaitsReply || !limits.Allow(visitor))
        {
            return null;
        }

        var prompt = new FollowUpPrompt(state);
        return await client.Request(prompt.Build(), reply => prompt.Parse(model, reply));
    }
}

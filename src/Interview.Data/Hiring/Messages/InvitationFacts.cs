using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Hiring.Messages;

/// <summary>What a candidate plans by: when they can start, how long they have, and what they may use.</summary>
/// <param name="Minutes">The time limit, including their extra time.</param>
public sealed record InvitationFacts(DateTimeOffset OpensAt, DateTimeOffset Deadline, int Minutes, AllowedHelp? Help)
{
    /// <summary>Determines whether someone who knows the earlier facts has to be told these.</summary>
    /// <remarks>A change to the past is no news, such as a new time limit for an invitation that has expired.</remarks>
    internal bool IsNewsAfter(InvitationFacts before, DateTimeOffset now)
    {
        if (Deadline <= now && before.Deadline <= now)
        {
            return false;
        }

        var hasNewOpening = OpensAt != before.OpensAt && (OpensAt > now || before.OpensAt > now);
        return hasNewOpening || (Deadline, Minutes, Help) != (before.Deadline, before.Minutes, before.Help);
    }
}

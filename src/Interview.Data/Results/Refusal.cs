namespace Interview.Data.Results;

/// <summary>The reason why a command changed nothing. Each area derives its own reasons from this.</summary>
/// <param name="Message">What to tell the person who asked.</param>
public closed record Refusal(string Message)
{
    /// <summary>The target doesn't exist, or the caller may not know that it does.</summary>
    public sealed record NotFound() : Refusal("This is no longer available to you. Reload the page.");

    /// <summary>What was typed or chosen can't be used, and no caller needs to know more than the message.</summary>
    public sealed record Invalid(string Message) : Refusal(Message);
}

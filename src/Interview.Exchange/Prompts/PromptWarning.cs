namespace Interview.Exchange.Prompts;

/// <summary>Why an imported question is held back until someone has checked it.</summary>
/// <param name="Message">The reason, as a sentence that quotes the text in question.</param>
/// <param name="Corrected">The question's file with that text moved to the answer, or null if it can't be.</param>
public sealed record PromptWarning(string Message, string? Corrected = null);

namespace Interview.Questions.Runs;

/// <summary>Something that the prompt says a party does.</summary>
public sealed record SituationStep(string Party, string Action);

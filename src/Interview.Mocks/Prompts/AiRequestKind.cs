namespace Interview.Mocks.Prompts;

/// <summary>The paid requests to a model. Each kind has its own hourly limits.</summary>
internal enum AiRequestKind
{
    Turn,
    Speech,
}

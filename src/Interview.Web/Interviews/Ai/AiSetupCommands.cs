namespace Interview.Web.Interviews.Ai;

/// <summary>The shell commands that connect a model on this operating system.</summary>
internal static class AiSetupCommands
{
    /// <summary>Ollama's default context is too small, and its OpenAI-compatible API can't raise it.</summary>
    public static string Ollama { get; } = $"""
        ollama pull gemma4
        echo "FROM gemma4" > Modelfile
        echo "PARAMETER num_ctx 32768" >> Modelfile
        ollama create interviewer
        {SetVariable("Endpoint", "http://localhost:11434/v1")}
        {SetVariable("Model", "interviewer")}
        """;

    public static string OpenAi { get; } = $"""
        {SetVariable("Endpoint", "https://api.openai.com/v1")}
        {SetVariable("Model", "gpt-6-luna")}
        {SetVariable("Key", "YOUR_KEY")}
        """;

    private static string SetVariable(string name, string value) =>
        OperatingSystem.IsWindows() ? $"$env:Interviewer__{name} = '{value}'" : $"export Interviewer__{name}={value}";
}

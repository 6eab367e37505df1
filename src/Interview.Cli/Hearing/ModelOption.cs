using System.CommandLine;
using Interview.Mocks.Ai;
using Microsoft.Extensions.Configuration;

namespace Interview.Cli.Hearing;

/// <summary><c>--model</c>, and the <c>--Interviewer:</c> settings that can go with it.</summary>
internal sealed class ModelOption(Defaults defaults)
{
    private readonly Option<bool> _model = new("--model")
    {
        Description = "Measure the AI model from the app's Interviewer settings instead of the built-in listener.",
    };

    public void AddTo(Command command)
    {
        command.Add(_model);
        command.TreatUnmatchedTokensAsErrors = false;
    }

    /// <summary>The model's settings, or null without <c>--model</c>.</summary>
    /// <exception cref="FormatException">A setting is missing or invalid.</exception>
    public AiSettings? ReadSettings(ParseResult arguments)
    {
        RejectUnknownArguments(arguments.UnmatchedTokens);
        if (!arguments.GetValue(_model))
        {
            return null;
        }

        var configuration = new ConfigurationBuilder()
            .AddConfiguration(defaults.LoadConfiguration())
            .AddCommandLine([.. arguments.UnmatchedTokens])
            .Build();
        return AiSettings.Read(key => configuration[key])
            ?? throw new FormatException(
                "No model is configured. Set Interviewer__Model, and for a hosted one, Interviewer__Endpoint.");
    }

    private static void RejectUnknownArguments(IReadOnlyList<string> tokens)
    {
        var expectsValue = false;
        foreach (var token in tokens)
        {
            if (expectsValue)
            {
                expectsValue = false;
                continue;
            }

            if (!token.StartsWith("--Interviewer:", StringComparison.OrdinalIgnoreCase))
            {
                // Don't print what follows an equals sign, which could be an API key.
                throw new FormatException($"Unrecognized argument \"{token.Split('=')[0]}\".");
            }

            expectsValue = !token.Contains('=', StringComparison.Ordinal);
        }
    }
}

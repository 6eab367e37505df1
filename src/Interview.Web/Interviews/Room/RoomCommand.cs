using System.Collections.Immutable;
using Interview.Simulation.Scenarios;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Room;

/// <summary>The data that a button in the room posts.</summary>
internal sealed class RoomCommand
{
    /// <summary>The action, which determines which other fields apply.</summary>
    [FromForm]
    public string? Act { get; init; }

    /// <summary>The position of the prompt or rubric point that the action applies to.</summary>
    [FromForm]
    public string? Place { get; init; }

    /// <summary>What the candidate says.</summary>
    [FromForm]
    public string? Text { get; init; }

    /// <summary>The number of the stage to enter.</summary>
    [FromForm]
    public string? Stage { get; init; }

    /// <summary>How well a point was made.</summary>
    [FromForm]
    public string? Mark { get; init; }

    /// <summary>The label of the chosen prediction or fix.</summary>
    [FromForm]
    public string? Option { get; init; }

    /// <summary>The ID of the candidate's claim.</summary>
    [FromForm]
    public string? Claim { get; init; }

    /// <summary>Settings are in fields named after a scenario's parameters, which can't be bound.</summary>
    public required IFormCollection Form { get; init; }

    /// <summary>The settings in the form. All others keep their defaults.</summary>
    public Settings ToSettings(IScenario scenario) => Settings.Read(scenario, GetValues(scenario.Parameters)).Settings;

    /// <summary>The form's values for the given parameters.</summary>
    private ImmutableArray<KeyValuePair<string, string>> GetValues(ImmutableArray<Parameter> parameters) =>
    [
        .. from parameter in parameters
           where Form.ContainsKey(parameter.Name)
           select KeyValuePair.Create(parameter.Name, Form[parameter.Name][0] ?? ""),
    ];
}

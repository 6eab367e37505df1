namespace Interview.Data.Model;

/// <summary>What a person has typed into a form, and not yet sent.</summary>
internal sealed class DraftRow
{
    public required Guid UserId { get; init; }

    /// <summary>Names the form, usually by its address.</summary>
    public required string Name { get; init; }

    /// <summary>Empty once the form is sent. The row stays, so that an older page still meets a conflict.</summary>
    public required string Text { get; init; }

    /// <summary>How often it was written.</summary>
    public required int Number { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}

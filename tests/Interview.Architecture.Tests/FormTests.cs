namespace Interview.Architecture.Tests;

/// <summary>Pages and endpoints use model binding instead of reading form fields directly.</summary>
public class FormTests
{
    private static readonly string[] WaysToAWholeForm =
        ["ReadFormAsync", "Request.Form", "IFormCollection", "IFormFeature"];

    /// <summary>Middleware that inspects every form, regardless of its page or endpoint.</summary>
    private static readonly string[] Middleware = ["DraftCleanupMiddleware.cs", "LegacyTeamRoutes.cs"];

    /// <summary>Some of their fields are named after data: parameters, positions, or rubric points.</summary>
    private static readonly string[] NamedAfterData =
        ["RoomCommand.cs", "LegacyGradesInput.cs", "StepForm.cs"];

    [Fact]
    public void Nobody_reads_a_form_by_hand() => Repository.AssertNone(
        from pattern in new[] { "*.cs", "*.razor" }
        from file in Repository.Files("src/Interview.Web", pattern)
        where !Middleware.Concat(NamedAfterData).Contains(Path.GetFileName(file), StringComparer.Ordinal)
        from line in File.ReadLines(file).Index()
        where WaysToAWholeForm.Any(way => line.Item.Contains(way, StringComparison.Ordinal))
        select $"{Repository.Relative(file)}:{line.Index + 1}: bind it with [SupplyParameterFromForm] or [FromForm]");
}

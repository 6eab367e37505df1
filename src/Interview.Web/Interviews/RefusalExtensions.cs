namespace Interview.Web.Interviews;

internal static class RefusalExtensions
{
    /// <summary>Creates the response to a refused event. The room shows its text.</summary>
    public static IResult ToConflict(this Refusal refusal) =>
        TypedResults.Text(refusal.Message, statusCode: StatusCodes.Status409Conflict);
}

namespace Interview.Data.Tests.Shortcuts;

internal static class ResultExtensions
{
    /// <summary>Returns a command's value, and fails the test if the command was refused.</summary>
    public static T Succeeded<T>(this Result<T> result)
        where T : notnull => result switch
        {
            Refusal refusal => throw new InvalidOperationException($"The command was refused: {refusal}"),
            T value => value,
        };
}

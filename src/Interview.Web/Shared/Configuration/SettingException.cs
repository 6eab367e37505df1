namespace Interview.Web.Shared.Configuration;

/// <summary>The exception thrown for an invalid setting. Its message is one line for the operator.</summary>
public sealed class SettingException(string message) : Exception(message)
{
    /// <summary>Runs a parser from another project, and reports its format errors as invalid settings.</summary>
    internal static T Wrap<T>(Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (FormatException exception)
        {
            throw new SettingException(exception.Message);
        }
    }
}

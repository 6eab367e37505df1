namespace Interview.Web.Shared.Configuration;

/// <summary>A setting has a value that cannot be used; the message is one line for an operator.</summary>
internal sealed class SettingException(string message) : Exception(message)
{
    /// <summary>Runs a parser from another project, and reports its format errors as invalid settings.</summary>
    public static T Wrap<T>(Func<T> parse)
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
